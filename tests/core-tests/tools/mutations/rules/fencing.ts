import type { Mutation } from "../mutation.ts";

/** Rules that make fencing tokens grow. */
export const FENCING: readonly Mutation[] = [
  {
    // A token is used only after a quorum has stored it.
    name: "storing a fencing token first",
    violates: ["fencing"],
    where: "Claim.accept",
    anchor: "return this.extend(Math.ceil($leftMs), $leftMs, { overtime });",
    replacement: "return undefined;",
  },
  {
    // The proposal becomes the token only if a quorum has granted the lock and stored it.
    name: "the quorum that has stored a fencing proposal",
    violates: ["fencing"],
    where: "isStoredByQuorum",
    anchor: "&& $vote.fence === undefined).length",
    replacement: ").length",
  },
  {
    // A node stores a proposal only if it is above its fence, because an equal number may be somebody else's.
    name: "refusing equal fencing proposals",
    violates: ["fencing"],
    where: "lua/include/acquire-keys.lua",
    anchor: "$largest >= $proposal",
    replacement: "$largest > $proposal",
  },
  {
    // The token of the second round is above every fence that the granting nodes have reported.
    name: "a fencing token above all answers",
    violates: ["fencing"],
    where: "nextTokenAbove",
    anchor: "Math.max(...$fences) + 1",
    replacement: "Math.max(...$fences)",
  },
  {
    // A node stores no proposal that differs too much from its own time.
    name: "fencing proposals near the node's time",
    violates: ["fencing"],
    where: "lua/include/acquire-keys.lua",
    anchor: "math.abs($proposal - $nowUs) > $boundUs",
    replacement: "false",
  },
  {
    // The token of the second round has to be above the proposal only if a node has stored that.
    name: "ignoring a fencing proposal that no node has stored",
    violates: ["fencing"],
    where: "nextTokenAbove",
    anchor: "($vote.fence ?? $candidate)",
    replacement: "Math.max($vote.fence ?? 0, $candidate)",
  },
  {
    // A node stores the token of the second round only if the lock still belongs to the client.
    name: "storing a second round's fencing token only under the own lock",
    violates: ["fencing"],
    where: "lua/include/extend-keys.lua",
    anchor: "if denial or ours < #keys then return denial or 0 end",
    replacement: "",
  },
  {
    // An extension raises the node's fence to the lease's token.
    name: "the fencing token in an extension",
    violates: ["fencing"],
    where: "Claim.extend",
    anchor: "extend(node, this, ttlMs)",
    replacement:
      "extend(node, this.phase !== 'attempting' && this.fence ? { value: this.value, fence: 1 } : this, ttlMs)",
  },
  {
    // A repair raises the node's fence to the lease's token.
    name: "the fencing token in a repair",
    violates: ["fencing"],
    where: "sendRepair",
    anchor: "$keys, ttlMs)",
    replacement: "{ value: $keys.value, fence: undefined }, ttlMs)",
  },
  {
    // A repair stores the lease's token even if it differs from the node's time, because it is not a proposal.
    name: "the fencing token of a repair at any time",
    violates: ["fencing"],
    where: "MutexPrimitive.repair",
    anchor: "buildWithFences(MUTEX_REPAIR,",
    replacement: "buildWithProposal(MUTEX_ACQUIRE,",
  },
  {
    // The handle contains the fencing token.
    name: "the fencing token on hand-over",
    violates: ["fencing"],
    where: "attemptRestore",
    anchor: "fence: fencingToken",
    replacement: "fence: undefined",
  },
  {
    // Keys that a late command has set again are not restored if another client has had the lock since.
    name: "the fence check of a restore",
    conditions: {
      nodes: 1,
      clients: 1,
      acquisitions: 150,
      traits: { tasks: 1, resources: ["a"] },
      options: { ttlMs: 200, nodeTimeoutMs: 20, fencing: true },
      excusesLostData: false,
      faults: [{ kind: "network", atMs: 0, durationMs: 60_000, duplicate: 0.5, lateMs: 400 }],
    },
    violates: ["fencing"],
    where: "lua/mutex/restore.lua",
    anchor: "if isOvertaken or",
    replacement: "if",
  },
  {
    // A fence lives longer than its lease, by much more than clocks may differ.
    name: "fencing beyond the lease's end",
    violates: ["fencing"],
    where: "FENCE_OUTLIVES_MS",
    anchor: "const $fenceOutlivesMs = 86_400_000;",
    replacement: "const $fenceOutlivesMs = 0;",
  },
];
