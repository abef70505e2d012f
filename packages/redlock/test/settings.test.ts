import { describe, expect, it, vi } from "vitest";
import { finish, fixRandom, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock, { ExecutionError, type Lock, type Settings } from "../src/index.ts";

useFakeTime();

type Call = (redlock: Redlock, lock: Lock, settings?: Partial<Settings>) => Promise<unknown>;

const CALLS: [method: string, script: RegExp, call: Call][] = [
  ["acquire", /ACQUIRE/, (redlock, _, settings) => redlock.acquire(["b"], 60_000, settings)],
  ["extend", /EXTEND/, (redlock, lock, settings) => redlock.extend(lock, 60_000, settings)],
  ["release", /RELEASE/, (redlock, lock, settings) => redlock.release(lock, settings)],
];

describe.each(CALLS)("%s", (method, script, call) => {
  const RETRIES = { retryCount: 2, retryDelay: 100, retryJitter: 40 };

  it.each([
    ["the constructor", RETRIES, undefined],
    ["the call", { retryCount: 5, retryDelay: 7, retryJitter: 0 }, RETRIES],
  ])(`\`${method}\` retries with the settings of %s`, async (_, usual, own) => {
    fixRandom(0.75);
    const client = new MemoryClient();
    const redlock = new Redlock([client], usual);
    const lock = await finish(redlock.acquire(["a"], 60_000));
    client.failing = script;
    const error = await finish(call(redlock, lock, own)).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(ExecutionError);
    expect(error).toMatchObject({ attempts: { length: 3 }, cause: { code: "QUORUM_UNREACHABLE" } });
    expect(performance.now()).toBe(2 * 120);
  });
});

it("the driftFactor of the constructor or the call shortens a lock's expiration", async () => {
  const redlock = new Redlock([new MemoryClient()], { driftFactor: 0.1 });
  expect((await finish(redlock.acquire(["a"], 1_000))).expiration).toBe(898);
  expect((await finish(redlock.acquire(["b"], 1_000, { driftFactor: 0.2 }))).expiration).toBe(798);
});

it("settings and resources that a program changes between calls take effect", async () => {
  const redlock = new Redlock([new MemoryClient()]);
  const resources = ["a"];
  await finish(redlock.acquire(resources, 1_000));
  resources[0] = "b";
  Object.assign(redlock.settings, { driftFactor: 0.1, automaticExtensionThreshold: 950 });
  expect((await finish(redlock.acquire(resources, 1_000))).expiration).toBe(898);
  await expect(redlock.using(["c"], 1_000, async () => {})).rejects.toThrow("(950)");
});

it("`using` passes all its settings to an overridden `acquire`", async () => {
  const redlock = new Redlock([new MemoryClient()], { retryDelay: 7 });
  const acquire = vi.spyOn(redlock, "acquire");
  await finish(redlock.using(["a"], 1_000, { automaticExtensionThreshold: 300 }, async () => {}));
  expect(acquire).toHaveBeenCalledWith(["a"], 1_000, {
    ...redlock.settings,
    automaticExtensionThreshold: 300,
  });
});

it("a duration below 10 ms counts as 10 ms", async () => {
  const client = new MemoryClient();
  const lock = await finish(new Redlock([client]).acquire(["a"], 1));
  await finish(lock.extend(0));
  expect(client.remainingMs("a")).toBe(10);
});

it("custom scripts are refused, but an object without any is not", () => {
  const create = (scripts: object) => () => new Redlock([new MemoryClient()], {}, scripts);
  expect(create({ acquireScript: undefined, extendScript: "return 1" })).toThrow("custom scripts");
  expect(create({ acquireScript: undefined })).not.toThrow();
});
