import type { Mutation } from "../mutation.ts";

/** Rules that make an attempt safe. */
export const ACQUIRING: readonly Mutation[] = [
  {
    // A round with enough grants only gives a lease if some of its time is left.
    name: "the validity check",
    violates: ["validity"],
    where: "attempt",
    anchor: 'verdict === "won" && $leftMs > 0',
    replacement: 'verdict === "won"',
  },
  {
    // The deadline is earlier than the TTL by the possible difference between the clocks.
    name: "drift",
    violates: ["backing", "exclusion"],
    where: "driftMs",
    anchor: "Math.ceil(ttlMs * driftFactor) + 2",
    replacement: "0",
  },
  {
    // The deadline is counted from before the first command was sent.
    name: "the clock read before the first byte",
    violates: ["backing", "exclusion"],
    where: "attempt",
    anchor: "deadline, heldSince: $start",
    replacement: "deadline: deadlineAfter(now, ttlMs, driftFactor), heldSince: $start",
  },
  {
    // A node grants a lock only if no key has another holder.
    name: "set if absent",
    violates: ["backing", "exclusion"],
    where: "lua/include/set-keys.lua",
    anchor: ", 'NX') then return 1 end",
    replacement: ") then return 1 end",
  },
  {
    // A repeated command is granted again if the key contains its token.
    name: "idempotency per token",
    violates: ["agreement"],
    where: "lua/include/set-keys.lua",
    anchor: "return $ours > 0 and 'again' or 1",
    replacement: "return $ours > 0 and 0 or 1",
  },
  {
    // A repeated command does not change the TTL of a key that contains its token.
    name: "a repeated command that keeps the TTL",
    violates: ["agreement", "backing", "exclusion"],
    where: "lua/include/set-keys.lua",
    anchor: "redis.call('SET', key, value, 'PX', ttl, 'NX')",
    replacement: "redis.call('SET', key, value, 'PX', ttl)",
  },
  {
    // A node that does not answer within its timeout has failed.
    name: "the timeout of a vote",
    violates: ["bound"],
    where: "TimedRound.#startTimeout",
    anchor: "$afterTimeout($clock, $limitMs - $passedMs,",
    replacement: "$afterTimeout($clock, Infinity,",
  },
  {
    // A quorum is a majority of the configured nodes, not of those that answer.
    name: "the quorum from configured N",
    violates: ["backing", "exclusion"],
    where: "decideVerdict",
    anchor: `export function $decideVerdict(tally: $tally): "won" | "lost" | undefined {
  const $quorum = $quorumSize(tally.nodes);`,
    replacement: `export function $decideVerdict(tally: $tally): "won" | "lost" | undefined {
  const $quorum = $quorumSize(tally.nodes - tally.failed);`,
  },
  {
    // Half of an even number of nodes is no quorum.
    name: "the tie rule",
    violates: ["backing", "exclusion"],
    where: "quorumSize",
    anchor: "Math.floor(nodes / 2) + 1",
    replacement: "Math.ceil(nodes / 2)",
  },
  {
    // An attempt is lost as soon as the grants cannot reach a quorum any more, also because of a tie.
    name: "a loss by tie at once",
    violates: ["decision"],
    where: "decideVerdict",
    anchor: 'if ($tally.granted + $missingVotes($tally) < $quorum) return "lost";',
    replacement: 'if ($missingVotes($tally) === 0) return "lost";',
  },
  {
    // A round is won as soon as a quorum has granted, without waiting for the other nodes.
    name: "the early decision",
    violates: ["decision"],
    where: "decideVerdict",
    anchor: 'if ($tally.granted >= $quorum) return "won";',
    replacement: 'if ($tally.granted >= $quorum && missingVotes($tally) === 0) return "won";',
  },
  {
    // Whether a lock is held or unreachable depends on all votes within the timeout, in any order.
    name: "errors that do not depend on the order of replies",
    violates: ["agreement"],
    where: "explainFailure",
    anchor: "await wait.$untilDecided($round, $lossReason)",
    replacement: '$round.votes.at(-1)?.outcome === "failed" ? "unreachable" : "held"',
  },
  {
    // Nodes that waited for an undo and were therefore not asked in time do not count as failed.
    name: "waiting for nodes that are behind an undo",
    conditions: {
      nodes: 4,
      clients: 5,
      options: { ttlMs: 300, waitMs: 30, nodeTimeoutMs: 120, retryDelayMs: 2 },
      traits: {
        resources: ["a"],
        link: {
          leastDelayMs: 0.1,
          typicalDelayMs: 5,
          ordered: false,
          honoursAbort: false,
          rejects: 0,
        },
      },
    },
    violates: ["agreement"],
    where: "Claim.#setKeys",
    anchor: "requestVote(node, this.$asked.read(node, this, 0), $options, $onVote);",
    replacement: '$onVote({ node: node.name, outcome: "failed", cause: new Error("not asked") });',
  },
  {
    // Suspected nodes are asked if too few of the others have answered.
    name: "asking suspected nodes if the others are not enough",
    violates: ["agreement"],
    where: "needsSkippedNodes",
    anchor: 'return $missingVotes($tally) > $leftOut ? undefined : $lossReason($tally) !== "held";',
    replacement: "return $missingVotes($tally) > $leftOut ? undefined : false;",
  },
  {
    // tryAcquire returns null if the resource is held, and throws if that is unknown.
    name: "null only if the resource is held",
    violates: ["agreement"],
    where: "returnIfHeld",
    anchor: 'if (isRedlockError(error, "RESOURCE_HELD")) return error;',
    replacement: "if (error instanceof Error) return error;",
  },
  {
    // Errors of a minority never make an acquisition fail. They are reported as events.
    name: "the event of a node that fails",
    violates: ["agreement"],
    where: "NodeHealth.#recordFailure",
    anchor: '$events.emit("nodeFailed", { node, cause });',
    replacement: "",
  },
];
