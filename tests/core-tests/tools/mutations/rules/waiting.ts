import type { Mutation } from "../mutation.ts";

const LONG_STREAKS = {
  nodes: 1,
  clients: 1,
  acquisitions: 100,
  traits: { tasks: 3, resources: ["a"] },
  options: { ttlMs: 500, retryDelayMs: 2_000, fencing: false },
  faults: { count: 0, weights: {} },
};

/** Rules that make waiting fair and short. */
export const WAITING: readonly Mutation[] = [
  {
    // If a quorum names one holder, the wait ends when its keys expire.
    name: "waking when the holder's keys expire",
    violates: ["waiting"],
    where: "RetryTimer.chooseDelayMs",
    anchor: "(holder.remainingMs ?? Infinity) + 1",
    replacement: "Infinity",
  },
  {
    // The wait is at least twice as long as the last round.
    name: "waits that are longer than a round",
    violates: ["waiting"],
    where: "backoffMs",
    anchor: "Math.max(retryDelayMs, 2 * $roundMs)",
    replacement: "retryDelayMs",
  },
  {
    // The wait doubles with each attempt.
    name: "backoff that doubles",
    violates: ["waiting"],
    where: "backoffMs",
    anchor: "Math.min(2 ** attempts, $maxGrowth)",
    replacement: "Math.min(2 ** Math.min(attempts, 0), $maxGrowth)",
  },
  {
    // The wait doubles up to ten times its base.
    name: "the limit of backoff",
    violates: ["waiting"],
    where: "backoffMs",
    anchor: "Math.min(2 ** attempts, $maxGrowth)",
    replacement: "2 ** attempts",
  },

  {
    // Waiting ends after waitMs.
    name: "waitMs",
    violates: ["bound"],
    where: "RetryTimer.sleep",
    anchor: ", wait.$leftMs())",
    replacement: ")",
  },
  {
    // close() ends the waiting.
    name: "the end of waiting at close",
    violates: ["bound"],
    where: "closeEngine",
    anchor: "for (const $wait of $activeWaits.toArray()) $wait.stop(new RedlockClosedError());",
    replacement: "",
  },
  {
    // In a process only the first task in the queue sends commands.
    name: "the in-process queue",
    violates: ["queue"],
    where: "runCall",
    anchor: "await $turn.waitToBegin($wait, $call.$hasFoundOutage);",
    replacement: "break;",
  },
  {
    // When a task has finished, it is the next one's turn.
    name: "the next local call is woken",
    violates: ["queue"],
    where: "LocalQueue.#wake",
    anchor: "$onTurn?.();",
    replacement: "",
  },
  {
    // The tasks of a process get their turns in the order in which they came.
    name: "first in, first out",
    violates: ["queue"],
    where: "ResourceQueue.addWaiting",
    anchor: "this.#light.add($entry);",
    replacement: "this.#light = new Set([$entry, ...this.#light]);",
  },
  {
    // Keys are not reused if they live for longer than the next lease's TTL.
    name: "keys that expire with their holder's TTL",
    conditions: LONG_STREAKS,
    violates: ["terms"],
    where: "canReuseKeys",
    anchor: "$keyStates.$leftMs <= ttlMs &&",
    replacement: "",
  },
  {
    // A task that waits for several resources does not block tasks that want only some of them.
    name: "passing a task that waits for more",
    conditions: { clients: 1, faults: [], traits: { tasks: 6, resources: ["a", "b", "c"] } },
    violates: ["queue"],
    where: "findPredecessor",
    anchor: "|| $earlier.$isWithin($entry)",
    replacement: "|| true",
  },
  {
    // After the wait, no listener is left on the caller's signal.
    name: "removing the listener from the caller's signal",
    violates: ["leftover"],
    where: "Call.end",
    anchor: "this.wait.end();",
    replacement: "",
  },
];
