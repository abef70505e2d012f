import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { Redlock } from "@redlatch/core";
import { editText, type TextEdit } from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished } from "vitest";
import { runBlock } from "./run-block.ts";

/** Other test files write the same blocks to the default folder, perhaps at the same time. */
const folder = fileURLToPath(new URL("../../.cache/docs/requests", import.meta.url));

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

const redirectWritesToLogin: RequestListener = ({ method, url }, response) => {
  if (url === "/login") response.end("Please log in");
  else if (method === "GET") response.writeHead(404).end();
  else response.writeHead(303, { location: "/login" }).end();
};

/** Imports a block with a shorter time limit. */
function importBlock<Module>(
  document: string,
  name: string,
  limitMs: number,
  ...edits: TextEdit[]
) {
  const edit = (code: string) =>
    editText(code, [/maxHoldMs: \w+/, `maxHoldMs: ${limitMs}`], ...edits);
  return runBlock<Module>(document, name, `${folder}/${limitMs}`, edit);
}

async function charge(url: string, limitMs: number): Promise<string> {
  type Guide = { charge(redlock: Redlock, invoice: string): Promise<string> };
  const useUrl: TextEdit = ["https://example.com/charge", url];
  const guide = await importBlock<Guide>("docs/guides/recipes.md", "charge.ts", limitMs, useUrl);
  return guide.charge(new Redlock([memoryNode()]), "42");
}

async function translate(url: string, limitMs: number): Promise<string> {
  type Guide = {
    createTranslator(redlock: Redlock, url: string): (text: string) => Promise<string>;
  };
  const page = "docs/guides/shared-locks.md";
  const guide = await importBlock<Guide>(page, "translations.ts", limitMs);
  return guide.createTranslator(new Redlock([memoryNode()]), url)("Hello");
}

const SENDERS = [
  ["the manual's charge", charge],
  ["the recipe for translations", translate],
] as const;

it.each(SENDERS)("%s fails if it is redirected to a login page", async (_, send) => {
  await expect(send(await serve(redirectWritesToLogin), 20_000)).rejects.toThrow("HTTP 303");
});

it.each(SENDERS)("%s gives up a request that gets no answer", async (_, send) => {
  const url = await serve(() => {});
  await expect(send(url, 100)).rejects.toMatchObject({ code: "HOLD_LIMIT" });
});

/** Lets the recipe for object stores write the value 1 with this token. */
async function changeObject(listener: RequestListener, token: number | undefined): Promise<void> {
  type Guide = {
    changeObject(url: string, token: unknown, change: () => 1, signal: AbortSignal): Promise<void>;
  };
  const guide = await runBlock<Guide>("docs/guides/fencing.md", "object-store.ts", folder);
  return guide.changeObject(await serve(listener), token, () => 1, new AbortController().signal);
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
  await expect(changeObject(listener, token)).rejects.toThrow(message);
});

it("the recipe for object stores creates an object on a server whose 404 has an ETag", async () => {
  const conditions: unknown[] = [];
  await changeObject(({ method, headers }, response) => {
    if (method === "PUT") conditions.push([headers["if-match"], headers["if-none-match"]]);
    response.writeHead(method === "PUT" ? 201 : 404, { etag: '"not-found"' }).end();
  }, 1);
  expect(conditions).toEqual([[undefined, "*"]]);
});
