import type { Fault } from "@redlatch/testing/simulator";
import type { Mutation } from "../mutation.ts";

/** Four times, the first node hangs, and a moment later both clients stand still. */
const pauseBesideHungNode = (pauseMs: number): readonly Fault[] =>
  [700, 1_600, 2_500, 3_400].flatMap((atMs): Fault[] => [
    { kind: "hang", atMs, node: 0, durationMs: pauseMs + 100 },
    { kind: "pause", atMs: atMs + 45, client: 0, durationMs: pauseMs },
    { kind: "pause", atMs: atMs + 45, client: 1, durationMs: pauseMs },
  ]);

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
    anchor: '$majority === "yes"',
    replacement: "round.tally.granted > 0",
  },
  {
    // A node's grant does not cover the leases that it has denied.
    name: "a beat that renews no denied lease",
    violates: ["renewal", "backing", "exclusion"],
    where: "runBeat",
    anchor: "$denials.get($lease)",
    replacement: "undefined",
  },
  {
    // A lease that a node has denied needs a quorum of the other nodes.
    name: "a majority without the nodes that have denied a beat",
    violates: ["renewal", "backing", "exclusion"],
    where: "renewDespiteDenials",
    anchor: "$tally.granted - $deniers.size",
    replacement: "$tally.granted",
  },
  {
    // Only its own extension repairs or ends a lease that a node has denied.
    name: "leaving the heartbeat after a denial",
    violates: ["renewal"],
    where: "createBeatRound",
    anchor: "$request.onDenial($lease);",
    replacement: "",
  },
  {
    // After an error or a timeout, each lease extends itself.
    name: "leaving the heartbeat after a failure",
    violates: ["renewal"],
    where: "createSharedExtension",
    anchor: "$listener.onFailure($vote);",
    replacement: "",
  },
  {
    // A lease returns to a heartbeat only if every node has granted its own extension.
    name: "all grants before a lease returns to a heartbeat",
    violates: ["renewal"],
    where: "LeaseState.afterAutomaticRenewal",
    anchor: "$round.tally.granted === $round.nodes",
    replacement: "true",
  },
  {
    // Nothing wakes a lease in a heartbeat at its deadline.
    name: "a lease that outlasts the next beat",
    conditions: { nodes: 1, faults: pauseBesideHungNode(450) },
    violates: ["deadline"],
    where: "Heartbeat.#onDue",
    anchor: "remainingMs($lease.deadline, $now) <= $untilNextMs",
    replacement: "false",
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
    // A lease joins only a heartbeat whose next beat comes no later than its own check.
    name: "a first beat that comes in time",
    violates: ["deadline", "terms"],
    where: "Heartbeat.suits",
    anchor: "this.#dueMs <= $dueMs + ROUNDING_MS",
    replacement: "true",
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
    // A lease leaves while a node has not answered a command that sets or extends its keys.
    name: "steady keys for a beat",
    conditions: { nodes: 3, faults: pauseBesideHungNode(180) },
    violates: ["renewal"],
    where: "canInclude",
    anchor: "&& $lock.claim.keyStates.isSteady",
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
