import { Readable } from "node:stream";
import { runInNewContext } from "node:vm";
import { CounterElection, Election, once, Redlock, runScheduled } from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { createLock, KINDS } from "../deployment.ts";

const isRefused = (kind: string) => ({
  name: "TypeError",
  message: expect.stringMatching(`has run, and has returned ${kind}.* inside the work`),
});

let redlock: Redlock;

beforeEach(() => {
  vi.useFakeTimers();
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
])("using refuses work that %s, and releases the lock", async (_, work) => {
  const using = redlock.using<Generator | AsyncGenerator>("a", work);
  await expect(using).rejects.toMatchObject(isRefused("a generator"));
  expect(await redlock.inspect("a")).toMatchObject({ verdict: "free" });
});

type Call = (work: () => unknown) => Promise<unknown>;

describe.each<[string, Call]>([
  ["using", (work) => redlock.using("a", work)],
  ...KINDS.map((kind): [string, Call] => [
    `tryUsing of a ${kind}`,
    (work) => createLock(kind, redlock).tryUsing(work),
  ]),
  [
    "a nested call",
    (work) =>
      reentrant(redlock).using("a", async () => {
        await reentrant(redlock).using("a", work);
      }),
  ],
  ["once", (work) => once<unknown>(redlock, "a", { keepMs: 1_000 }, work)],
  ["runScheduled", (work) => runScheduled(redlock, "a", "1", work)],
  ["an Election", (work) => new Election(redlock, "a").run(work)],
  ["a CounterElection", (work) => new CounterElection(memoryNode(), "a").run(work)],
])("%s", (name, call) => {
  it.each([
    ["a generator", asyncRows],
    ["an Observable", async () => createObservable()],
  ])(`${name} refuses work that returns %s`, async (kind, work) => {
    await Promise.all([
      expect(call(work)).rejects.toMatchObject(isRefused(kind)),
      vi.advanceTimersByTimeAsync(120_000),
    ]);
  });
});

it("using recognises both marks of an Observable if a polyfill has defined Symbol.observable", async () => {
  const observable = Symbol("observable");
  Reflect.set(Symbol, "observable", observable);
  onTestFinished(() => void Reflect.deleteProperty(Symbol, "observable"));
  for (const mark of [observable, "@@observable"])
    await expect(redlock.using("a", () => createObservable(mark))).rejects.toThrow("an Observable");
});

it.each<[string, () => unknown]>([
  ["a Subject", () => ({ ...createObservable(), next() {} })],
  ["a store of Redux", () => ({ ...createObservable(), dispatch() {}, getState() {} })],
  ["a store without dispatch", () => ({ ...createObservable(), getState() {} })],
  ["an actor of XState", () => ({ ...createObservable(), getSnapshot() {} })],
  ["a connectable Observable", () => ({ ...createObservable(), connect() {} })],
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
])("using returns %s", async (_, create) => {
  const value = create();
  const result = await redlock.using("a", () => value);
  expect(result === value).toBe(true);
});
