import type { RequestListener } from "node:http";
import { redirectWritesToLogin, startHttpServer } from "@redlatch/test-servers";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { changeObject } from "../src/object-store.ts";
import { type EtagKind, type ObjectStore, startObjectStore } from "./object-store-server.ts";
import { NEW, OLD, stale } from "./tokens.ts";

describe.each<EtagKind>(["contents", "write"])("with an ETag for each %s", (kind) => {
  let store: ObjectStore;
  let url: string;
  const { signal } = new AbortController();
  const read = async (): Promise<unknown> => (await fetch(url)).json();

  beforeEach(async () => {
    store = await startObjectStore(kind);
    url = `${store.url}/counter`;
  });
  afterEach(() => store[Symbol.asyncDispose]());

  const add = (token: number, amount: number, meanwhile?: () => Promise<void>) => {
    let isFirst = true;
    return changeObject<number>(
      url,
      token,
      async (value = 100) => {
        // The process stands still between its read and its write.
        if (isFirst) await meanwhile?.();
        isFirst = false;
        return value + amount;
      },
      signal,
    );
  };

  it("a lease creates an object and changes it several times", async () => {
    for (const amount of [1, 2, 3]) await add(OLD, amount);
    expect(await read()).toEqual({ fence: OLD, value: 106 });
  });

  it("the late writer of an existing object is refused", async () => {
    await add(OLD - 1, 0);
    await expect(add(OLD, 10, () => add(NEW, 5))).rejects.toMatchObject({ ...stale, fence: NEW });
    expect(await read()).toEqual({ fence: NEW, value: 105 });
  });

  it("the late writer of a missing object is refused", async () => {
    await expect(add(OLD, 10, () => add(NEW, 5))).rejects.toMatchObject({ ...stale, fence: NEW });
    expect(await read()).toEqual({ fence: NEW, value: 105 });
  });

  it("the late writer is refused even if the successor wrote the same value again", async () => {
    await add(OLD - 1, 0);
    await expect(add(OLD, 10, () => add(NEW, 0))).rejects.toMatchObject(stale);
    expect(await read()).toEqual({ fence: NEW, value: 100 });
  });

  it("a writer reads again if another one was faster, so that no change is lost", async () => {
    await add(OLD - 1, 0);
    await add(NEW, 10, () => add(OLD, 5));
    expect(await read()).toEqual({ fence: NEW, value: 115 });
  });

  it("a writer creates the object again if it was deleted meanwhile", async () => {
    await add(OLD, 0);
    const deleted = async () => void (await fetch(url, { method: "DELETE" }));
    await add(NEW, 10, deleted);
    expect(await read()).toEqual({ fence: NEW, value: 110 });
  });

  it("a token in the metadata does not stop a late writer if the ETag depends only on the contents", async () => {
    const put = async (token: number, body: string, etag?: string): Promise<Response> =>
      fetch(url, {
        method: "PUT",
        headers: { "x-amz-meta-fence": String(token), ...(etag && { "if-match": etag }) },
        body,
      });
    const before = await put(OLD - 1, "same");
    const etag = before.headers.get("etag")!;
    await put(NEW, "same", etag);
    const late = await put(OLD, "late", etag);
    expect(late.status).toBe(kind === "contents" ? 200 : 412);
    const fence = (await fetch(url)).headers.get("x-amz-meta-fence");
    expect(fence).toBe(String(kind === "contents" ? OLD : NEW));
  });
});

/** Lets the recipe for object stores write the value 1 with this token. */
async function writeOne(listener: RequestListener, token: number | undefined): Promise<void> {
  using server = await startHttpServer(listener);
  await changeObject(server.url, token as number, () => 1, new AbortController().signal);
}

/** A store that has this object, and answers each write with `status`. */
const storeWith =
  (object: object, status = 200): RequestListener =>
  ({ method }, response) => {
    if (method === "PUT") response.writeHead(status).end();
    else response.writeHead(200, { etag: '"1"' }).end(JSON.stringify(object));
  };

it.each([
  ["its write is redirected to a login page", redirectWritesToLogin, 1, "HTTP 303"],
  ["it has no token", storeWith({ fence: 9, value: 0 }), undefined, "there is no token"],
  ["the object has another format", storeWith({ name: "Ann" }), 1, "has no fence"],
  ["the store refuses every write", storeWith({ fence: 1, value: 0 }, 409), 1, "HTTP 409"],
])("the recipe for object stores fails if %s", async (_, listener, token, message) => {
  await expect(writeOne(listener, token)).rejects.toThrow(message);
});

it("the recipe for object stores creates an object on a server whose 404 has an ETag", async () => {
  const conditions: unknown[] = [];
  await writeOne(({ method, headers }, response) => {
    if (method === "PUT") conditions.push([headers["if-match"], headers["if-none-match"]]);
    response.writeHead(method === "PUT" ? 201 : 404, { etag: '"not-found"' }).end();
  }, 1);
  expect(conditions).toEqual([[undefined, "*"]]);
});
