import type { Mutation } from "../mutation.ts";

/** Every seed has connections that notice a restart, so most seeds have an outage of a majority. */
const SERVER_CHECK: Mutation["conditions"] = { traits: { checksServers: true } };

/** The only node restarts without its keys so often that most work goes on after a loss. */
const FREQUENT_RESTARTS: Mutation["conditions"] = {
  nodes: 1,
  faults: Array.from({ length: 40 }, (_, index) => ({
    kind: "crash-node",
    atMs: 50 + index * 90,
    node: 0,
    durationMs: 2,
    survives: "none",
  })),
  options: { ttlMs: 200, fencing: false },
  // No seed has the restart guard if this option is given.
  excusesLostData: true,
  traits: { checksServers: true },
};

/** Rules by which a holder puts back the keys that went with a server. */
export const LOST_KEYS: readonly Mutation[] = [
  {
    // After a restart, a holder asks for its keys without making its lease longer.
    name: "a confirmation that keeps the deadline",
    conditions: SERVER_CHECK,
    violates: ["terms"],
    where: "Extender.confirm",
    anchor: "$ttlBelowValidity($lease.remainingMs(), $lease.settings.driftFactor)",
    replacement: "$lease.settings.ttlMs",
  },
  {
    // Keys come back only if their server was replaced.
    name: "a replaced server before keys come back",
    conditions: SERVER_CHECK,
    violates: ["lost keys"],
    where: "LostKeys.#runRound",
    anchor: "|| !$replaced.has($index)",
    replacement: "",
  },
  {
    // A holder gives up keys that a majority lacks although its servers have stayed.
    name: "giving up deleted keys",
    conditions: SERVER_CHECK,
    violates: ["lost keys"],
    where: "LostKeys.#decide",
    anchor: "if ($wereDeleted || (",
    replacement: "if ((",
  },
  {
    // The keys of a lost lease from `acquire` stay only until its deadline, because nobody has to release it.
    name: "the deadline of lost keys without work",
    conditions: SERVER_CHECK,
    violates: ["lost keys"],
    where: "LeaseState.handleLostKeys",
    anchor: "this.#$runsWork && $extender.",
    replacement: "$extender.",
  },
  {
    // Keys that have come back are renewed only if their lease was extended automatically.
    name: "autoExtend for lost keys",
    conditions: FREQUENT_RESTARTS,
    violates: ["lost keys"],
    where: "Extender.mayExtendAutomatically",
    anchor: "this.$isAutomatic &&",
    replacement: "",
  },
  {
    // Keys that have come back are not renewed after `maxHoldMs`.
    name: "maxHoldMs for lost keys",
    conditions: FREQUENT_RESTARTS,
    violates: ["lost keys"],
    where: "Extender.mayExtendAutomatically",
    anchor: "!this.$limit.$isOver",
    replacement: "true",
  },
  {
    // An answer that arrives after the release brings no keys back.
    name: "the end of lost keys at the release",
    conditions: SERVER_CHECK,
    violates: ["lost keys"],
    where: "putBack",
    anchor: 'if ($keys.phase === "lost")',
    replacement: "",
  },
  {
    // The release of keys that have come back does not hide the loss.
    name: "the outcome expired for keys that came back",
    conditions: SERVER_CHECK,
    violates: ["agreement"],
    where: "LeaseState.#startRelease",
    anchor: '$haveKeysComeBack && $majority === "yes"',
    replacement: "false",
  },
  {
    // A Redlock without holders has no listeners on its nodes.
    name: "the end of the watch for restarts",
    conditions: SERVER_CHECK,
    violates: ["lost keys"],
    where: "RestartWatch.#stopListening",
    anchor: "$end?.();",
    replacement: ";",
  },
];
