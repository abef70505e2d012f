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

const isIgnored = (kind: string) => [
  expect.stringContaining(`the ${kind} in place of the options is ignored`),
];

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
  it(`${method} warns once of a signal in place of its options, and still succeeds`, async () => {
    for (const name of ["a", "b"]) await call(AbortSignal.abort(), name);
    expect(warn.mock.calls).toEqual([isIgnored("AbortSignal")]);
  });

  it(`${method} does not warn of real options, even behind a Proxy that throws`, async () => {
    const { signal } = new AbortController();
    const withTag = { [Symbol.toStringTag]: "Module", signal };
    const strict = createStrictProxy({ waitMs: undefined, fencing: undefined });
    const all = [{}, { signal }, Object.create(null), withTag, strict];
    for (const [index, options] of all.entries()) await call(options, `lock ${index}`);
    expect(warn).not.toHaveBeenCalled();
  });
});

it.each([
  ["AbortController", new AbortController()],
  ["Request", new Request("http://127.0.0.1/")],
  ["Promise", Promise.resolve({})],
])("the warning names the %s that stands in place of the options", async (kind, options) => {
  await redlock.using("a", options as object, work);
  expect(warn.mock.calls).toEqual([isIgnored(kind)]);
});

it("the constructor of a Redlock warns of a signal in place of its options", () => {
  new Redlock([memoryNode()], AbortSignal.abort() as object);
  expect(warn.mock.calls).toEqual([isIgnored("AbortSignal")]);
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
  it(`${kind} warns once if run gets a signal in place of its options`, async () => {
    const election = create();
    const fail = () => Promise.reject(new Error("elected"));
    for (const _ of [1, 2]) {
      const running = election.run(fail, AbortSignal.abort() as object);
      await Promise.all([
        expect(running).rejects.toThrow("elected"),
        vi.advanceTimersByTimeAsync(120_000),
      ]);
    }
    expect(warn.mock.calls).toEqual([isIgnored("AbortSignal")]);
  });

  it(`${kind} obeys a controller in place of the options of run, without a warning`, async () => {
    const controller = new AbortController();
    controller.abort();
    await create().run(work, controller);
    expect(warn).not.toHaveBeenCalled();
  });

  it(`${kind} takes a signal of null as none`, async () => {
    const lead = vi.fn();
    const running = create().run(lead, createStrictProxy({ signal: null, once: true }) as object);
    await Promise.all([running, vi.advanceTimersByTimeAsync(120_000)]);
    expect(lead).toHaveBeenCalledOnce();
    expect(warn).not.toHaveBeenCalled();
  });

  it(`the constructor of ${kind} says that a signal belongs to run`, () => {
    create(AbortSignal.abort());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("call run(work, { signal })")]]);
  });
});

const ignoresWork = (method: string) => [
  expect.stringContaining(`${method}() ignores the function that you have passed`),
];

describe.each(["acquire", "tryAcquire"] as const)("%s", (method) => {
  it(`${method} of a Redlock warns once of work after its options, and returns the lease`, async () => {
    const ignored = vi.fn();
    for (const name of ["a", "b"]) {
      // @ts-expect-error The types refuse this mistake.
      const lease = await redlock[method](name, { ttlMs: 5_000 }, ignored);
      expect(lease?.isHeld()).toBe(true);
    }
    expect(ignored).not.toHaveBeenCalled();
    expect(warn.mock.calls).toEqual([ignoresWork(method)]);
  });

  it.each<[string, () => NamedLock]>([
    ["a semaphore", () => new Semaphore(redlock, "a", 2)],
    ["a read lock", () => new ReadWriteLock(redlock, "a").read],
    ["a write lock", () => new ReadWriteLock(redlock, "a").write],
  ])(`${method} of %s warns of work after its options`, async (_, create) => {
    // @ts-expect-error The types refuse this mistake.
    await create()[method]({ ttlMs: 5_000 }, work);
    expect(warn.mock.calls).toEqual([ignoresWork(method)]);
  });

  it(`${method} does not warn of the further arguments that map passes`, async () => {
    const semaphore = new Semaphore(redlock, "a", 2);
    await Promise.all([{ ttlMs: 5_000 }, {}].map(semaphore[method], semaphore));
    expect(warn).not.toHaveBeenCalled();
  });
});

it("restore warns of work after its options", async () => {
  const handle = (await redlock.acquire("a")).handOver();
  // @ts-expect-error The types refuse this mistake.
  await redlock.restore(handle, {}, work);
  expect(warn.mock.calls).toEqual([ignoresWork("restore")]);
});
