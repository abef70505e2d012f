import {
  extendByOwner,
  forget,
  once,
  Redlock,
  releaseByOwner,
  runScheduled,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { describe, expect, it, vi } from "vitest";

const ttlMs = 1_000;
const work = (): void => {};

const CALLS: [string, string, (redlock: Redlock, text: string) => Promise<unknown>][] = [
  ["once", "key", (redlock, key) => once(redlock, key, { keepMs: 1_000 }, work)],
  ["runScheduled", "name", (redlock, name) => runScheduled(redlock, name, "1", work)],
  ["runScheduled", "run", (redlock, run) => runScheduled(redlock, "job", run, work)],
  ["extendByOwner", "owner", (redlock, owner) => extendByOwner(redlock, "a", { owner, ttlMs })],
  [
    "tryAcquireOrExtendByOwner",
    "owner",
    (redlock, owner) => tryAcquireOrExtendByOwner(redlock, "a", { owner, ttlMs }),
  ],
];

describe.each(CALLS)("%s, with its %s,", (_, argument, call) => {
  it.each([
    ["undefined", 'has the part "undefined"'],
    ["secret:undefined", 'has the part "undefined"'],
    ["null:secret", 'has the part "null"'],
    ["secret:NaN:paid", 'has the part "NaN"'],
    ["secret:[object Object]", 'has the part "[object Object]"'],
    ["secret:[object Array Iterator]:1", 'has the part "[object Array Iterator]"'],
    ["secret:[object Object],[object Object]", 'has the part "[object Object],[object Object]"'],
    ["secret:", "has nothing after its colon"],
  ])("refuses %s before it sends anything, and shows only the mistake", async (text, mistake) => {
    const send = vi.fn();
    const error = await call(new Redlock([{ name: "a", send }]), text).catch((error) => error);
    expect(error).toBeInstanceOf(TypeError);
    expect(String(error)).toContain(`${argument} ${mistake}`);
    expect(String(error)).toContain("JSON.stringify");
    expect(String(error)).not.toContain("secret");
    expect(send).not.toHaveBeenCalled();
  });

  it.each([
    "page:/undefined-behavior",
    "/users/null/posts",
    "list?cursor=null&n=20",
    "column:nullable",
    "user:null\n",
    "ask:why is x undefined",
    "ask:what is [object Object]",
    'list:{"a":null,"b":null}',
    `search:${JSON.stringify("null")}`,
    `search:${JSON.stringify("")}`,
    `search:${encodeURIComponent(JSON.stringify("a:null:b"))}`,
    "net:2001:db8::",
    "2027-01-01T03:00:00.500Z",
  ])("accepts %j without a warning", async (text) => {
    using warn = vi.spyOn(console, "warn").mockReturnValue();
    await using redlock = new Redlock([memoryNode()]);
    await call(redlock, text);
    expect(warn).not.toHaveBeenCalled();
  });
});

it.each(["[object ", ":[object ", "]", ":", ":nul"])(
  "a long key that repeats %j is checked quickly",
  async (piece) => {
    const key = `[object ${piece.repeat(65_000 / piece.length)}x:null`;
    const startMs = performance.now();
    const refused = once(new Redlock([memoryNode()]), key, { keepMs: 1_000 }, work);
    await expect(refused).rejects.toThrow('has the part "null"');
    expect(performance.now() - startMs).toBeLessThan(200);
  },
);

it("forget accepts a key that once refuses", async () => {
  await using redlock = new Redlock([memoryNode()]);
  await expect(forget(redlock, "user:undefined")).resolves.toBeUndefined();
});

it("a plain lock accepts a missing value, and releaseByOwner frees the lock of such an owner", async () => {
  await using redlock = new Redlock([memoryNode()]);
  const owner = "user:undefined";
  (await redlock.acquire("doc:undefined", { owner, ttlMs })).handOver();
  expect(await releaseByOwner(redlock, "doc:undefined", { owner })).toBe("released");
});
