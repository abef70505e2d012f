import { CounterElection, Election, Redlock } from "@redlatch/core";
import { editText } from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import ts from "typescript";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { TARGET } from "../../../language.ts";
import { codeIn } from "./run-block.ts";

const FIVE_MINUTES_MS = 300_000;

/** The `setTimeout` of node:timers/promises ignores fake timers. */
function sleep(ms: number, _value: undefined, { signal }: { signal: AbortSignal }): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const stop = () => reject(signal.reason);
    signal.addEventListener("abort", stop);
    setTimeout(() => {
      signal.removeEventListener("abort", stop);
      resolve();
    }, ms);
  });
}

/** Runs the example of a source file. `scope` has what the example imports or declares. */
function runExample(file: string, scope: Record<string, unknown>, pauseMs: number): Promise<void> {
  const body = editText(
    codeIn(file, "ts"),
    [/^(import|declare) .*$/gm, ""],
    ["1_000", String(pauseMs)],
  );
  const code = ts.transpile(`return (async () => {${body}})()`, {
    target: ts.ScriptTarget[TARGET],
  });
  return new Function(...Object.keys(scope), code)(...Object.values(scope));
}

let controller: AbortController;

beforeEach(() => {
  controller = new AbortController();
  vi.useFakeTimers();
  vi.spyOn(console, "error").mockReturnValue();
  vi.spyOn(console, "warn").mockReturnValue();
});

afterEach(() => {
  controller.abort();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.each([
  ["Election", "packages/core/src/election/election.ts"],
  ["CounterElection", "packages/core/src/election/counter/counter-election.ts"],
])("in the example of %s", (_, file) => {
  function startReplicas(pauseMs = 1_000) {
    const node = memoryNode();
    const tick = vi.fn(async () => {});
    const onEnd = vi.fn();
    const shared = { Election, CounterElection, sleep, node, tick, shutdown: controller.signal };
    for (let replica = 0; replica < 2; replica++) {
      runExample(file, { ...shared, redlock: new Redlock([node]) }, pauseMs).then(onEnd, onEnd);
    }
    return { node, tick, onEnd };
  }

  it("the leader stays while all is well", async () => {
    const { tick } = startReplicas();
    await vi.advanceTimersByTimeAsync(FIVE_MINUTES_MS);
    expect(tick.mock.calls.length).toBeGreaterThan(250);
    expect(console.warn).not.toHaveBeenCalled();
  });

  it("a shutdown between two ticks logs nothing", async () => {
    const { tick, onEnd } = startReplicas();
    await vi.advanceTimersByTimeAsync(30_000);
    controller.abort();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(tick).toHaveBeenCalled();
    expect(onEnd.mock.calls).toEqual([[undefined], [undefined]]);
    expect(console.warn).not.toHaveBeenCalled();
    expect(console.error).not.toHaveBeenCalled();
  });

  it("a tick that keeps failing is logged and tried at its usual interval, and no replica leaves", async () => {
    const { tick, onEnd } = startReplicas();
    tick.mockRejectedValue(new Error("the database is read-only"));
    await vi.advanceTimersByTimeAsync(FIVE_MINUTES_MS);
    expect(onEnd).not.toHaveBeenCalled();
    expect(tick.mock.calls.length).toBeGreaterThan(250);
    expect(tick.mock.calls.length).toBeLessThanOrEqual(301);
    expect(console.error).toHaveBeenCalledTimes(tick.mock.calls.length);
  });

  it("a tick runs once an hour if the pause is changed to an hour", async () => {
    const { tick } = startReplicas(3_600_000);
    await vi.advanceTimersByTimeAsync(3_700_000);
    expect(tick).toHaveBeenCalledTimes(2);
  });

  it("no other tick starts beside a slow one", async () => {
    const { tick } = startReplicas();
    tick.mockReturnValueOnce(new Promise(() => {}));
    await vi.advanceTimersByTimeAsync(FIVE_MINUTES_MS);
    expect(tick).toHaveBeenCalledOnce();
  });

  it.each([
    ["fails", "kill", "restart"],
    ["hangs", "hang", "resume"],
  ] as const)("the ticks go on after Redis %s for a minute", async (_, begin, end) => {
    const { node, tick, onEnd } = startReplicas();
    await vi.advanceTimersByTimeAsync(30_000);
    node[begin]();
    await vi.advanceTimersByTimeAsync(60_000);
    tick.mockClear();
    node[end]();
    await vi.advanceTimersByTimeAsync(90_000);
    expect(tick).toHaveBeenCalled();
    expect(onEnd).not.toHaveBeenCalled();
  });
});
