import {
  CounterElection,
  Election,
  forget,
  type NamedLock,
  ReadWriteLock,
  Redlock,
  Semaphore,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";

let redlock: Redlock;
const warn = vi.spyOn(console, "warn");

beforeEach(() => {
  // A Redlock with a virtual clock prints nothing.
  vi.useFakeTimers();
  warn.mockReset().mockImplementation(() => {});
  redlock = new Redlock([memoryNode()]);
});

afterEach(() => {
  vi.useRealTimers();
});

const work = (): void => {};

const isRefused = (kind: string) => ({
  name: "TypeError",
  message: expect.stringContaining(`options must not be the ${kind} itself`),
});

/** Like the configuration objects that refuse to read a property which they lack. */
const createStrictProxy = <Target extends object>(target: Target): Target =>
  new Proxy(target, {
    get(_, key) {
      if (!(key in target)) throw new Error("no such property");
      return Reflect.get(target, key);
    },
    has(_, key) {
      if (typeof key === "symbol") throw new Error("no such property");
      return key in target;
    },
  });

describe.each<[string, (options: object, name: string) => unknown]>([
  ["acquire", (options, name) => redlock.acquire(name, options)],
  ["tryAcquire", (options, name) => redlock.tryAcquire(name, options)],
  ["using", (options, name) => redlock.using(name, options, work)],
  ["tryUsing", (options, name) => redlock.tryUsing(name, options, work)],
  [
    "restore",
    async (options, name) => redlock.restore((await redlock.acquire(name)).handOver(), options),
  ],
  ["forget", (options, name) => forget(redlock, name, options)],
  ["a semaphore's call", (options, name) => new Semaphore(redlock, name, 2).acquire(options)],
  ["a semaphore's constructor", (options, name) => new Semaphore(redlock, name, 2, options)],
  ["a read lock", (options, name) => new ReadWriteLock(redlock, name).read.using(options, work)],
  ["reentrant", (options, name) => reentrant(redlock).using(name, options, work)],
  [
    "a nested call",
    (options, name) =>
      reentrant(redlock).using(name, () => reentrant(redlock).using(name, options, work)),
  ],
])("%s", (method, call) => {
  it(`${method} refuses a signal in place of its options`, async () => {
    const calling = async () => call(AbortSignal.abort(), "a");
    await expect(calling).rejects.toMatchObject(isRefused("AbortSignal"));
  });

  it(`${method} accepts real options, even behind a Proxy that throws`, async () => {
    const { signal } = new AbortController();
    const withTag = { [Symbol.toStringTag]: "Module", signal };
    const strict = createStrictProxy({ waitMs: undefined, ttlMs: undefined, fencing: undefined });
    const all = [{}, { signal }, Object.create(null), withTag, strict];
    for (const [index, options] of all.entries()) await call(options, `lock ${index}`);
    expect(warn).not.toHaveBeenCalled();
  });
});

it.each([
  ["AbortController", new AbortController()],
  ["Request", new Request("http://127.0.0.1/")],
  ["Promise", Promise.resolve({})],
])("the error names the %s that stands in place of the options", async (kind, options) => {
  await expect(redlock.using("a", options as object, work)).rejects.toMatchObject(isRefused(kind));
});

it("the constructor of a Redlock refuses a signal in place of its options", () => {
  const create = () => new Redlock([memoryNode()], AbortSignal.abort() as object);
  expect(create).toThrow(expect.objectContaining(isRefused("AbortSignal")));
});

describe.each<[string, (options?: object) => Election | CounterElection]>([
  ["an Election", (options) => new Election(redlock, "a", options)],
  [
    "an Election whose Redlock has a signal",
    (options) => {
      const { signal } = new AbortController();
      return new Election(new Redlock([memoryNode()], { signal }), "a", options);
    },
  ],
  ["a CounterElection", (options) => new CounterElection(memoryNode(), "a", options)],
])("%s", (kind, create) => {
  it(`run of ${kind} refuses a signal in place of its options`, async () => {
    const running = create().run(work, AbortSignal.abort() as object);
    await expect(running).rejects.toMatchObject(isRefused("AbortSignal"));
  });

  it(`${kind} obeys a controller in place of the options of run, without a warning`, async () => {
    const controller = new AbortController();
    controller.abort();
    await create().run(work, controller);
    expect(warn).not.toHaveBeenCalled();
  });

  it(`${kind} takes a signal of null as none`, async () => {
    const lead = vi.fn();
    const running = create().run(
      lead,
      createStrictProxy({ signal: null, once: true, onLost: "throw" }) as object,
    );
    await Promise.all([running, vi.advanceTimersByTimeAsync(120_000)]);
    expect(lead).toHaveBeenCalledOnce();
    expect(warn).not.toHaveBeenCalled();
  });

  it(`the constructor of ${kind} says that a signal belongs to run`, () => {
    expect(() => create(AbortSignal.abort())).toThrow("call run(work, { signal })");
  });
});

const runsNoWork = (method: string) => ({
  name: "TypeError",
  message: expect.stringMatching(`^${method}.. runs no work.* call using`),
});

describe.each(["acquire", "tryAcquire"] as const)("%s", (method) => {
  it(`${method} of a Redlock refuses work after its options, and takes no lock`, async () => {
    // @ts-expect-error The types refuse this mistake.
    const calling = redlock[method]("a", { ttlMs: 5_000 }, work);
    await expect(calling).rejects.toMatchObject(runsNoWork(method));
    expect(await redlock.inspect("a")).toMatchObject({ verdict: "free" });
  });

  it.each<[string, () => NamedLock]>([
    ["a semaphore", () => new Semaphore(redlock, "a", 2)],
    ["a read lock", () => new ReadWriteLock(redlock, "a").read],
    ["a write lock", () => new ReadWriteLock(redlock, "a").write],
  ])(`${method} of %s refuses work after its options`, async (_, create) => {
    // @ts-expect-error The types refuse this mistake.
    const calling = create()[method]({ ttlMs: 5_000 }, work);
    await expect(calling).rejects.toMatchObject(runsNoWork(method));
  });

  it(`${method} accepts the further arguments that map passes`, async () => {
    const semaphore = new Semaphore(redlock, "a", 2);
    await Promise.all([{ ttlMs: 5_000 }, {}].map(semaphore[method], semaphore));
    expect(warn).not.toHaveBeenCalled();
  });
});

it("restore refuses work after its options", async () => {
  const handle = (await redlock.acquire("a")).handOver();
  // @ts-expect-error The types refuse this mistake.
  await expect(redlock.restore(handle, {}, work)).rejects.toMatchObject(runsNoWork("restore"));
});
