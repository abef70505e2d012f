import type { Mutation } from "../mutation.ts";

/** The tasks of one process often reuse keys, and their first checks are so slow that a release can overtake them. */
const BUSY_PROCESS: Mutation["conditions"] = {
  nodes: 1,
  clients: 1,
  faults: [1, 2, 3].map((nth) => ({
    kind: "message",
    atMs: 0,
    client: 0,
    node: 0,
    command: "check",
    nth,
    delayRequestMs: 200,
  })),
  options: { ttlMs: 500, nodeTimeoutMs: 250, retryDelayMs: 500, fencing: false },
  // No seed has the restart guard if this option is given.
  excusesLostData: true,
  traits: {
    tasks: 6,
    resources: ["a"],
    link: { leastDelayMs: 0.1, typicalDelayMs: 1, ordered: false, honoursAbort: false, rejects: 0 },
  },
};

/** Rules by which a holder learns that its lease has ended. */
export const LOSING: readonly Mutation[] = [
  {
    // A lease is lost when its deadline has passed.
    name: "the local deadline",
    violates: ["deadline"],
    where: "BaseLease.untilDeadlineMs",
    anchor: "$remainingMs(this.#$deadline, $readClocks(this.$nodeGroup.clock))",
    replacement: "Math.max(1, $remainingMs(this.#$deadline, $readClocks(this.$nodeGroup.clock)))",
  },
  {
    // An expired lease never becomes valid again.
    name: "loss for good",
    violates: ["loss", "deadline"],
    where: "BaseLease.remainingMs",
    anchor: 'if (this.state !== "held") return 0;',
    replacement: 'if (this.state === "released" || this.state === "handed over") return 0;',
  },
  {
    // A lease is lost as soon as the monotonic clock has reached the deadline. Without the rule, only the wall clock
    // counts.
    name: "the monotonic clock",
    violates: ["backing", "exclusion"],
    where: "remainingMs",
    anchor: "Math.min(deadline.monotonicMs - $now.monotonicMs, deadline.wallMs - $now.wallMs)",
    replacement: "deadline.wallMs - $now.wallMs",
  },
  {
    // A lease is lost as soon as the wall clock has reached the deadline. Without the rule, only the monotonic clock
    // counts.
    name: "the wall clock",
    violates: ["backing", "exclusion"],
    where: "remainingMs",
    anchor: "Math.min(deadline.monotonicMs - $now.monotonicMs, deadline.wallMs - $now.wallMs)",
    replacement: "deadline.monotonicMs - $now.monotonicMs",
  },
  {
    // The signal aborts at the deadline.
    name: "the timer at the deadline",
    violates: ["deadline"],
    where: "BaseLease.untilCheckMs",
    anchor: "Math.min(this.$untilDeadlineMs(),",
    replacement: "Math.min(",
  },
  {
    // Timers run for at most 1 s at a time, because after a sleep they are late by the length of the sleep.
    name: "timers in steps",
    conditions: {
      nodes: 1,
      options: { ttlMs: 10_000 },
      faults: { count: 30, weights: { suspend: 1 } },
    },
    violates: ["deadline"],
    where: "WATCH_STEP_MS",
    anchor: "const $watchStepMs = 1_000;",
    replacement: "const $watchStepMs = 2 ** 31 - 1;",
  },
  {
    // The signal aborts at once when an extension finds that the lease is lost.
    name: "the signal of a loss",
    violates: ["loss"],
    where: "LossNotice.report",
    anchor: "this.abort(error);",
    replacement: "",
  },
  {
    // Each loss is also reported by an event.
    name: "the event of a loss",
    violates: ["agreement"],
    where: "LossNotice.report",
    anchor: 'this.#$surroundings.events.emit("lost", { resources, error });',
    replacement: "",
  },
  {
    // A release that leaves its keys to the next task waits for the nodes to confirm that they are still there.
    name: "the check of reused keys",
    conditions: BUSY_PROCESS,
    violates: ["agreement"],
    where: "LeaseState.#startRelease",
    anchor: "await $round.until($majorityAnswer)",
    replacement: 'await (lock.claim.phase === "released" ? $round.until($majorityAnswer) : "yes")',
  },
  {
    // On nodes without order, a release waits for the checks of earlier tasks, which would take it for a loss.
    name: "checks before the release",
    conditions: BUSY_PROCESS,
    violates: ["agreement"],
    where: "Claim.release",
    anchor: "this.#$checks.$beforeRelease(() => $release.send());",
    replacement: "$release.send();",
  },
];
