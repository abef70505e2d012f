import { beforeEach, expect, it, type MockInstance, vi } from "vitest";
import { finish, sleep, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients, type MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock, { Lock, type RedlockAbortSignal } from "../src/index.ts";

useFakeTime();

const LOST = [
  expect.stringContaining('the lock on "a" had expired or was lost before its release'),
];

let clients: MemoryClient[];
let redlock: Redlock;
let warn: MockInstance;

beforeEach(() => {
  clients = createThreeClients();
  redlock = new Redlock(clients, { retryCount: 0 });
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
});

function takeLockAway(): void {
  for (const client of clients) client.set("a", "another process");
}

function failScripts(names: RegExp): void {
  for (const client of clients) client.failing = names;
}

it("release resolves after its lock has expired, and warns once", async () => {
  for (const name of ["a", "b"]) {
    const lock = await finish(redlock.acquire([name], 1_000));
    await finish(sleep(1_500));
    await finish(lock.release());
  }
  expect(warn.mock.calls).toEqual([LOST]);
});

it("release warns if an extension has found the lock in other hands", async () => {
  const lock = await finish(redlock.acquire(["a"], 60_000));
  takeLockAway();
  await expect(finish(lock.extend(60_000))).rejects.toThrow();
  await finish(lock.release());
  expect(warn.mock.calls).toEqual([LOST]);
});

it.each<[string, () => unknown]>([
  ["another process takes the lock", takeLockAway],
  ["the extensions fail", () => failScripts(/EXTEND/)],
  ["the servers fail until after the release", () => failScripts(/./)],
  [
    "another process takes the lock, and then the release fails",
    () => {
      takeLockAway();
      failScripts(/RELEASE/);
    },
  ],
])("using returns the result of its routine and warns if %s", async (_, lose) => {
  const routine = async (signal: RedlockAbortSignal) => {
    lose();
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    // A lease ends slightly before its keys.
    await sleep(500);
    return "result";
  };
  expect(await finish(redlock.using(["a"], 8_000, routine))).toBe("result");
  expect(warn.mock.calls).toEqual([LOST]);
});

it("using does not warn if its routine throws after the signal has aborted", async () => {
  const call = redlock.using(["a"], 2_000, async (signal) => {
    takeLockAway();
    await sleep(3_000);
    if (signal.aborted) throw signal.error;
  });
  await expect(finish(call)).rejects.toMatchObject({ name: "ExecutionError" });
  expect(warn).not.toHaveBeenCalled();
});

it("using does not warn if its routine outlasts the duration while one server fails", async () => {
  clients[0]!.failing = /./;
  await finish(redlock.using(["a"], 1_000, () => sleep(5_000)));
  expect(warn).not.toHaveBeenCalled();
});

it("a second release does not warn, even after the duration", async () => {
  const lock = await finish(redlock.acquire(["a"], 1_000));
  await finish(lock.release());
  await finish(sleep(1_500));
  await finish(lock.release());
  expect(warn).not.toHaveBeenCalled();
});

it("release does not warn if another process has extended the lock", async () => {
  const lock = await finish(redlock.acquire(["a"], 1_000));
  await finish(
    new Lock(new Redlock(clients), ["a"], lock.value, [], lock.expiration).extend(9_000),
  );
  await finish(sleep(1_500));
  await finish(lock.release());
  expect(warn).not.toHaveBeenCalled();
});

it("release does not warn if another process has released the lock in time", async () => {
  const lock = await finish(redlock.acquire(["a"], 1_000));
  await finish(new Lock(new Redlock(clients), ["a"], lock.value, [], lock.expiration).release());
  await finish(lock.release());
  expect(warn).not.toHaveBeenCalled();
});

it.each<[string, (name: string[]) => Promise<unknown>]>([
  ["acquire", (name) => redlock.acquire(name, 1_000)],
  ["using", (name) => redlock.using(name, 1_000, async () => {})],
])("%s warns once of a string in place of the array, but not of one letter", async (_, call) => {
  for (const name of [["array"], "z", "job", "mail"]) await finish(call(name as string[]));
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('locks each letter of the string "job": pass ["job"]')],
  ]);
});

it.each<[string, (name: string, routine: () => void) => Promise<Lock>]>([
  ["in place of", (name, routine) => redlock.acquire([name], 1_000, routine as object)],
  // @ts-expect-error The types refuse this mistake.
  ["after", (name, routine) => redlock.acquire([name], 1_000, {}, routine)],
])("acquire warns once of a routine %s its settings", async (_, call) => {
  const routine = vi.fn();
  for (const name of ["a", "b"]) await finish(call(name, routine));
  expect(routine).not.toHaveBeenCalled();
  expect(warn.mock.calls).toEqual([[expect.stringContaining("acquire() ignores the function")]]);
});
