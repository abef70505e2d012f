import { Readable } from "node:stream";
import { runInNewContext } from "node:vm";
import { CounterElection, Election, once, ReadWriteLock, Redlock, Semaphore } from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { createLock, KINDS } from "../deployment.ts";

const WARNING = [expect.stringMatching(/"a" has returned a generator.* inside the work/)];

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

function* rows() {
  yield 1;
}

async function* asyncRows() {
  yield 1;
}

/** Has the members by which RxJS recognises an Observable. */
const createObservable = (mark: string | symbol = "@@observable") => ({
  [mark]() {},
  subscribe() {},
});

function refuse(): never {
  throw new Error("no such property");
}

it.each<[string, () => Generator | AsyncGenerator | Promise<AsyncGenerator>]>([
  ["is a generator function", rows],
  ["is an async generator function", asyncRows],
  ["returns a generator", () => rows()],
  ["resolves with a generator", async () => asyncRows()],
  ["returns a generator of another realm", () => runInNewContext("(function* () { yield 1 })()")],
])("work that %s causes a warning, and its caller gets the unread generator", async (_, work) => {
  const generator = await redlock.using<Generator | AsyncGenerator>("a", work);
  expect(warn.mock.calls).toEqual([WARNING]);
  expect(await generator.next()).toEqual({ value: 1, done: false });
});

it.each<[string, () => Promise<unknown>]>([
  ["a Redlock", () => redlock.using("a", rows)],
  ["a semaphore", () => new Semaphore(redlock, "a", 2).using(rows)],
  ["a read lock", () => new ReadWriteLock(redlock, "a").read.using(rows)],
  ["a write lock", () => new ReadWriteLock(redlock, "a").write.using(rows)],
  ["reentrant", () => reentrant(redlock).using("a", rows)],
])("using of %s warns of generators once", async (_, call) => {
  await call();
  await call();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/"a.*" has returned a generator/)]]);
});

it.each(KINDS)("tryUsing of a %s warns of a generator", async (kind) => {
  await createLock(kind, redlock).tryUsing(asyncRows);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/"a.*" has returned a generator/)]]);
});

it("a nested call warns of a generator, which would run beside other nested calls", async () => {
  const locks = reentrant(redlock);
  await locks.using(["a", "b"], async () => [...(await locks.using("a", rows))]);
  expect(warn.mock.calls).toEqual([WARNING]);
});

it("once says that the value which it cannot store is a generator", async () => {
  const result = once<unknown>(redlock, "a", { keepMs: 1_000 }, asyncRows);
  await expect(result).rejects.toMatchObject({ code: "RESULT_NOT_STORED" });
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining("has returned a generator")],
    [expect.stringContaining("cannot be stored")],
  ]);
});

it.each([
  ["an Election", () => new Election(redlock, "a")],
  ["a CounterElection", () => new CounterElection(memoryNode(), "a")],
])("%s warns once if the leader's work is a generator", async (_, create) => {
  const election = create();
  for (const work of [asyncRows, rows])
    await Promise.all([election.run(work, { once: true }), vi.advanceTimersByTimeAsync(120_000)]);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/leader's work .* a generator/)]]);
});

it.each<[string, (work: () => unknown) => Promise<unknown>]>([
  ["using", (work) => redlock.using("a", work)],
  ["tryUsing", (work) => redlock.tryUsing("a", work)],
  ["a semaphore", (work) => new Semaphore(redlock, "a", 2).using(work)],
  ["a read lock", (work) => new ReadWriteLock(redlock, "a").read.using(work)],
  ["once", (work) => once<unknown>(redlock, "a", { keepMs: 1_000 }, work).catch(() => {})],
  [
    "a nested call",
    (work) =>
      reentrant(redlock).using("a", () =>
        reentrant(redlock)
          .using("a", work)
          .then(() => {}),
      ),
  ],
])("%s warns once of an Observable, which would run without the lock", async (_, call) => {
  await call(() => createObservable());
  await call(async () => createObservable());
  const warnings = warn.mock.calls.flat().filter((text) => text.includes("an Observable"));
  expect(warnings).toEqual([expect.stringMatching(/a.*" has returned an Obs.*lastValueFrom/)]);
});

it("using recognises both marks of an Observable if a polyfill has defined Symbol.observable", async () => {
  const observable = Symbol("observable");
  Reflect.set(Symbol, "observable", observable);
  onTestFinished(() => void Reflect.deleteProperty(Symbol, "observable"));
  for (const mark of [observable, "@@observable"])
    await new Redlock([memoryNode()]).using("a", () => createObservable(mark));
  expect(warn).toHaveBeenCalledTimes(2);
});

it.each([
  ["an Election", () => new Election(redlock, "a")],
  ["a CounterElection", () => new CounterElection(memoryNode(), "a")],
])("%s warns if the leader's work returns an Observable", async (_, create) => {
  const running = create().run(() => createObservable(), { once: true });
  await Promise.all([running, vi.advanceTimersByTimeAsync(120_000)]);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/leader's work .* an Observable/)]]);
});

it.each<[string, () => unknown]>([
  ["a Subject", () => ({ ...createObservable(), next() {} })],
  ["a store of Redux", () => ({ ...createObservable(), dispatch() {}, getState() {} })],
  ["a store without dispatch", () => ({ ...createObservable(), getState() {} })],
  ["an actor of XState", () => ({ ...createObservable(), getSnapshot() {} })],
  ["a Redis client, which can subscribe", () => ({ subscribe() {} })],
  ["a Proxy that has every property", () => new Proxy({}, { has: () => true })],
  ["a Proxy that does not say what it has", () => new Proxy({}, { has: refuse })],
  ["undefined", () => undefined],
  ["null", () => null],
  ["a string", () => "Generator"],
  ["an array", () => [...rows()]],
  ["an array's iterator", () => [1].values()],
  ["an iterator with a generator's methods", () => ({ next() {}, return() {}, throw() {} })],
  ["an iterable", () => ({ [Symbol.iterator]: rows })],
  ["a web stream", () => new ReadableStream()],
  ["a Node.js stream", () => Readable.from([1])],
  ["a response", () => new Response("text")],
  ["an object without a prototype", () => Object.create(null)],
  [
    "an object whose getter throws",
    () => Object.defineProperty({}, Symbol.toStringTag, { get: refuse }),
  ],
  [
    "a Proxy that throws",
    () => new Proxy({}, { get: (_, key) => (key === "then" ? undefined : refuse()) }),
  ],
])("using returns %s without a warning", async (_, create) => {
  const value = create();
  const result = await redlock.using("a", () => value);
  expect(result === value).toBe(true);
  expect(warn).not.toHaveBeenCalled();
});
