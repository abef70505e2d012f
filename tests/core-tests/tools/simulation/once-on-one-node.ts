import { type Command, isRedlockError, type Redlock, type RedlockOptions } from "@redlatch/core";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { Chance } from "@redlatch/testing/simulator";
import {
  type Build,
  type Call,
  checkResults,
  type Result,
  type Run,
  type Violation,
} from "./once-history.ts";

const OPTIONS = { ttlMs: 1_000, nodeTimeoutMs: 100, onNodeListMismatch: "ignore" } as const;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const EPISODES = 3;
/** Several times as long as a fence lasts. */
const LONG_PAUSE_MS = 1_200_000;

/** How long faults and new calls occur in an episode, and when the last of their effects is over. */
const FAULTY_MS = 4_000;
const CALM_FROM_MS = 7_000;

/**
 * Lets processes call `once` and `forget` for one key on a single node, where each record has its own lifetime. In each
 * episode the node stalls during slow work, and commands are lost, late and repeated. Other calls come during and after
 * the stall. Their records may have expired by the time at which the slow work returns. In a last episode, work outlasts
 * its lease and the fences.
 */
export async function simulateOnOneNode(
  { Redlock, once, forget }: Build,
  seed: number,
): Promise<Result> {
  const [clock, chance] = [virtualClock(), new Chance(seed)];
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve));
  const server = memoryNode({ name: "n0", clock, declaredKeysOnly: true });
  const calls: Call[] = [];
  const runs: Run[] = [];
  const faults: string[] = [];
  const violations: Violation[] = [];
  let stalledUntilMs = 0;
  let faultyUntilMs = 0;
  let events = 0;
  let tokens = 0;
  const random = { uniform: () => chance.uniform(), token: () => `t${++tokens}` };

  function drawFault(what: string): boolean {
    if (clock.now >= faultyUntilMs || !chance.odds(0.03)) return false;
    faults.push(`${clock.now.toFixed(1)} ms: a command is ${what}`);
    return true;
  }

  async function deliver(command: Command): Promise<unknown> {
    const stallMs = Math.max(0, stalledUntilMs - clock.now);
    await sleep(stallMs + chance.between(1, drawFault("late") ? 400 : 5));
    return server.send(command);
  }

  async function send(command: Command): Promise<unknown> {
    events++;
    if (drawFault("lost")) throw new Error("lost");
    if (drawFault("repeated")) deliver(command).catch(() => {});
    return deliver(command).finally(() => sleep(chance.between(1, 5)));
  }

  function startProcess(options: RedlockOptions = {}): Redlock {
    const waitMs = chance.pick([0, 400]);
    const redlock = new Redlock([{ name: server.name, send }], {
      ...OPTIONS,
      ...options,
      waitMs,
      clock,
      random,
    });
    redlock.on("nodeFailed", () => {});
    return redlock;
  }

  function begin(forgets?: Call["forgets"]): Call {
    const call = { startMs: clock.now, endMs: Infinity, forgets };
    calls.push(call);
    return call;
  }

  async function callOnce(workMs: number, keepMs: number, options?: RedlockOptions): Promise<void> {
    const call = begin();
    const work = async (): Promise<number> => {
      const startMs = clock.now;
      await sleep(workMs);
      return runs.push({ startMs, endMs: clock.now, keepMs }) - 1;
    };
    call.value = (await once(startProcess(options), "a", { keepMs }, work)).value;
    call.endMs = clock.now;
  }

  async function callForget(): Promise<void> {
    const call = begin("any");
    await forget(startProcess(), "a");
    call.endMs = clock.now;
  }

  async function interfere(): Promise<void> {
    await sleep(chance.between(100, FAULTY_MS));
    if (chance.odds(0.3)) await callForget();
    if (chance.odds(0.8)) await callOnce(chance.between(1, 20), chance.pick([10, 500, HOUR_MS]));
  }

  async function stall(): Promise<void> {
    await sleep(100);
    stalledUntilMs = clock.now + chance.between(0, FAULTY_MS - 100);
    faults.push(
      `${clock.now.toFixed(1)} ms: the node stalls until ${stalledUntilMs.toFixed(1)} ms`,
    );
  }

  /** Work that returns after the faults is stored, unless somebody else has run it or tried to forget its key. */
  async function runSlowWork(): Promise<void> {
    const [callsBefore, runsBefore] = [calls.length, runs.length];
    const workMs = chance.between(100, 2 * CALM_FROM_MS);
    try {
      await callOnce(workMs, chance.pick([500, HOUR_MS]));
    } catch (error) {
      if (!isRedlockError(error, "RESULT_NOT_STORED") || workMs < CALM_FROM_MS) return;
      const mayBeForgotten = calls.slice(callsBefore).some(({ forgets }) => forgets);
      if (mayBeForgotten || runs.length > runsBefore + 1) return;
      violations.push({ invariant: "storage", message: `the value ${error.value} was discarded` });
    }
  }

  async function runEpisode(): Promise<void> {
    faultyUntilMs = clock.now + FAULTY_MS;
    const others = Array.from({ length: chance.whole(1, 3) }, interfere);
    await Promise.allSettled([runSlowWork(), stall(), sleep(CALM_FROM_MS), ...others]);
    // These reject if a process cannot use the key after the faults.
    await callOnce(1, 10);
    await callForget();
    if (chance.odds(0.5)) await callOnce(1, 10);
    await sleep(chance.between(100, 10_000));
  }

  async function runPausedWork(): Promise<void> {
    await sleep(chance.between(0, LONG_PAUSE_MS / 2));
    if (chance.odds(0.1)) await callForget();
    const options = { autoExtend: false, fencing: chance.odds(0.1) };
    await callOnce(chance.between(0, LONG_PAUSE_MS), chance.pick([500, HOUR_MS]), options);
  }

  /** Begins when the tombstones of the other episodes have expired, because they prolong the fence. */
  async function runLastEpisode(): Promise<void> {
    await sleep(2 * DAY_MS);
    await Promise.allSettled(Array.from({ length: chance.whole(2, 4) }, runPausedWork));
    await callOnce(1, 10);
  }

  for (let episode = 0; episode < EPISODES; episode++) await clock.runUntil(runEpisode(), 60_000);
  await clock.runUntil(runLastEpisode(), 3 * DAY_MS);
  violations.push(...checkResults(calls, runs));
  return { acquisitions: runs.length, calls, events, faults, violations };
}
