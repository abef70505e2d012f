import type { Mutation } from "../mutation.ts";

const RULES: readonly Mutation[] = [
  {
    // The new deadline is counted from before the beat's commands.
    name: "a beat counted from its start",
    violates: ["backing", "exclusion"],
    where: "runBeat",
    anchor: "$lease.renew($deadline,",
    replacement:
      "$lease.renew({ monotonicMs: $deadline.monotonicMs + now.monotonicMs - from.monotonicMs, wallMs: $deadline.wallMs + now.wallMs - from.wallMs },",
  },
  {
    // A beat renews its leases only if a quorum has granted it.
    name: "a majority for a beat",
    violates: ["renewal", "backing", "exclusion"],
    where: "runBeat",
    anchor: 'else if ($majority === "yes")',
    replacement: "else if (round.tally.granted > 0)",
  },
  {
    // A node's grant does not cover the leases that it has denied.
    name: "a beat that renews no denied lease",
    violates: ["renewal", "backing", "exclusion"],
    where: "runBeat",
    anchor: "$denials.has($lease.lock.claim) ||",
    replacement: "",
  },
  {
    // A lease that a node has denied needs a quorum of the other nodes.
    name: "a majority without the nodes that have denied a beat",
    violates: ["renewal", "backing", "exclusion"],
    where: "hasMajority",
    anchor: "$tally.granted - $denied",
    replacement: "$tally.granted",
  },
  {
    // Only its own extension ends a lease that denials have cost its majority.
    name: "leaving the heartbeat after a denial",
    violates: ["renewal"],
    where: "renewAfterFurtherVotes",
    anchor: "$request.onDenial($lease)",
    replacement: "undefined",
  },
  {
    // A minority that lacks a key gets it again.
    name: "repairs after a beat",
    violates: ["renewal"],
    where: "repairMinority",
    anchor: "$lease.remainingMs()",
    replacement: "0",
  },
  {
    // A repair must not hide that a majority has lost the key.
    name: "a majority before the repairs of a beat",
    violates: ["renewal", "backing", "exclusion"],
    where: "repairMinority",
    anchor: "!(await hasMajority($claim, $round, $denials))",
    replacement: "false",
  },
  {
    // A heartbeat wakes at the deadlines of its leases.
    name: "a deadline before the next beat",
    violates: ["deadline"],
    where: "Heartbeat.#schedule",
    anchor: "remainingMs($deadline, $now)",
    replacement: "Infinity",
  },
  {
    // A lease leaves before maxHoldMs, so that its own timer ends automatic extension.
    name: "maxHoldMs in a heartbeat",
    violates: ["terms"],
    where: "canInclude",
    anchor: "$extender.limit.remainingMs($now) > $untilNextMs &&",
    replacement: "",
  },
  {
    // A beat gives all its leases one deadline.
    name: "one driftFactor in a heartbeat",
    violates: ["terms"],
    where: "Heartbeat.suits",
    anchor: "$settings[$name] === this.#options[$name]",
    replacement: '$name === "driftFactor" || $settings[$name] === this.#options[$name]',
  },
  {
    // A beat gives all its keys one TTL.
    name: "one TTL in a heartbeat",
    violates: ["terms"],
    where: "Heartbeats.add",
    anchor: "this.#open.get($lease.extender.ttlMs)",
    replacement: "this.#open.values().next().value",
  },
  {
    // A beat extends only one key of each lease.
    name: "only locks with one key in a heartbeat",
    violates: ["backing", "exclusion"],
    where: "MutexPrimitive.isPlain",
    anchor: "this.#keys.length === 1",
    replacement: "true",
  },
  {
    // A lease with `autoExtend: false` expires.
    name: "only automatic extension in a heartbeat",
    violates: ["terms"],
    where: "Extender.isIdle",
    anchor: "this.isAutomatic &&",
    replacement: "",
  },
  {
    // The script extends only keys that contain their lease's value.
    name: "a beat for the client's own keys only",
    violates: ["terms"],
    where: "lua/mutex/extend-many.lua",
    anchor: "ARGV[$number + 1]",
    replacement: "redis.call('GET', key) or ''",
  },
  {
    // Behind a proxy, the script may confirm an outdated copy of a key.
    name: "the MGET of a beat",
    violates: ["renewal", "backing", "exclusion"],
    where: "extendOnNode",
    anchor: "$isExtended !== $isOurs",
    replacement: "false",
  },
];

/** Rules for leases that are extended together. */
export const HEARTBEAT: readonly Mutation[] = RULES.map((rule) => ({
  ...rule,
  world: "heartbeats",
}));
