import type { Mutation } from "../mutation.ts";

/** Rules that make extension and hand-over safe. */
export const EXTENDING: readonly Mutation[] = [
  {
    // The script only raises a TTL.
    name: "extension never shortens",
    violates: ["backing", "exclusion"],
    where: "lua/include/extend-keys.lua",
    anchor: "if redis.call('PTTL', key) < tonumber(ttl) then",
    replacement: "if true then",
  },
  {
    // The new deadline is the later one of the old deadline and that of the extension.
    name: "a deadline that never goes back",
    violates: ["deadline"],
    where: "BaseLease.renew",
    anchor: "$laterDeadline($before, deadline, $now);",
    replacement: "deadline;",
  },
  {
    // The script extends only keys that contain the lease's token.
    name: "extension of the client's own keys only",
    violates: ["renewal"],
    where: "lua/include/extend-keys.lua",
    anchor: "if denial or ours < #keys then return denial or 0 end",
    replacement: "",
  },
  {
    // A node that gets a lost key again does not count as a vote for the extension.
    name: "repairs that do not count",
    violates: ["renewal"],
    where: "lua/include/extend-keys.lua",
    anchor: "if denial or ours < #keys then return denial or 0 end",
    replacement:
      "if denial then return denial end\nfor _, key in ipairs(keys) do redis.call('SET', key, value, 'PX', ttl, 'NX') end",
  },
  {
    // An extension needs a quorum of the configured nodes.
    name: "a majority for an extension",
    violates: ["renewal", "backing", "exclusion"],
    where: "majorityAnswer",
    anchor: 'if ($tally.granted >= $quorum) return "yes";',
    replacement: 'if ($tally.granted >= quorumSize($tally.nodes - $tally.failed)) return "yes";',
  },
  {
    // An extension only ends a lease if no quorum is possible any more. Otherwise the old deadline remains.
    name: "unknown is not lost",
    violates: ["loss", "agreement"],
    where: "majorityAnswer",
    anchor: 'if ($tally.denied > $tally.nodes - $quorum) return "no";',
    replacement: 'if ($tally.denied > 0) return "no";',
  },

  {
    // The new deadline is counted from before the extension's first command.
    name: "an extension counted from its start",
    violates: ["backing", "exclusion"],
    where: "ExtensionRounds.#runRound",
    anchor: "renew($deadlineAfter($from,",
    replacement: "renew($deadlineAfter(this.#now(),",
  },
  {
    // An extension uses the last TTL that was requested, not the first one.
    name: "the last TTL asked for",
    violates: ["terms"],
    where: "Extender.extend",
    anchor: "if (!$isAddition) this.#ttlMs = ttlMs;",
    replacement: "",
  },
  {
    // A lease is extended automatically each time a third of its TTL has passed.
    name: "automatic extension",
    violates: ["terms"],
    where: "EXTEND_AT",
    anchor: "1 / 3",
    replacement: "1",
  },
  {
    // Automatic extension stops at maxHoldMs and reports that.
    name: "maxHoldMs",
    violates: ["terms"],
    where: "BaseLease.constructor",
    anchor: "this.settings = $given;",
    replacement: "this.settings = { ...$given, maxHoldMs: Infinity };",
  },
  {
    // A restored lease lasts for the remaining time that the nodes report, not for its TTL.
    name: "the restorer's own deadline",
    violates: ["backing", "exclusion"],
    where: "attemptRestore",
    anchor: "$deadlineAfter($from, leftMs, driftFactor)",
    replacement: "$deadlineAfter($from, settings.ttlMs, driftFactor)",
  },
  {
    // A restored lease lasts as long as a quorum keeps its keys.
    name: "the q-th largest remaining TTL",
    violates: ["backing", "exclusion"],
    where: "quorumRemainingMs",
    anchor: "[$quorumSize(nodes) - 1]",
    replacement: "[0]",
  },
  {
    // Each node replaces the token of a handle, so that only one call can restore it.
    name: "a new token for a restored lease",
    conditions: { nodes: 1 },
    violates: ["exclusion"],
    where: "attemptRestore",
    anchor: "const token = settings.random.token();",
    replacement: "const { token } = handle;",
  },
  {
    // A node does not swap keys that another call has restored.
    name: "the compare in the swap of a restore",
    violates: ["handle"],
    where: "lua/mutex/restore.lua",
    anchor: "holder ~= value and holder ~= options.former",
    replacement: "false",
  },
  {
    // A lease ends for its holder when it is handed over.
    name: "the end of the giver's lease",
    violates: ["exclusion"],
    where: "LeaseState.handOver",
    anchor: 'this.$end("handed over");',
    replacement: "",
  },
  {
    // The release of a lease that was handed over does nothing.
    name: "the giver's release without effect",
    violates: ["handle"],
    where: "LeaseState.#startRelease",
    anchor: 'if (this.state === "handed over") return "expired";',
    replacement: "",
  },
  {
    // After an extension, nodes that have lost the keys get them again.
    name: "repair",
    violates: ["renewal"],
    where: "repairFreeNodes",
    anchor: 'vote.outcome === "denied" && vote.free',
    replacement: "false",
  },
  {
    // A lease is lost when so many nodes have lost its keys that no quorum is possible.
    name: "loss when a quorum is impossible",
    violates: ["loss"],
    where: "ExtensionRounds.#runRound",
    anchor: 'if ($majority === "no")',
    replacement: "if (false)",
  },
  {
    // A lease has only one round of extension at a time.
    name: "one extension at a time",
    violates: ["renewal"],
    where: "ExtensionRounds.#runAfter",
    anchor: "if ($waits) await $previous;",
    replacement: "",
  },
];
