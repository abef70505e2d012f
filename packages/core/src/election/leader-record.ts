import type { Engine } from "../acquire/engine.ts";
import { QuorumUnreachableError } from "../base/errors.ts";
import { siblingKey, TERM_PREFIX } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import { findHolder, isComplete, quorumSize, type Tally } from "../base/tally.ts";
import { readDenial, type Vote } from "../base/vote.ts";
import { ELECTION_READ_LEADER, ELECTION_WRITE_RECORD } from "../lua/scripts.generated.ts";
import type { HeldLock } from "../queue/held-lock.ts";
import { REPEATED } from "../quorum/overtime.ts";
import { runOnAllNodes } from "../quorum/send-round.ts";
import type { Leader } from "./election-types.ts";

export const recordKeys = (node: RedisNode, key: string): readonly string[] => [
  key,
  siblingKey(node, TERM_PREFIX, key),
];

/**
 * Writes the leader's term on every node, for other processes to read. It cannot be part of the lock's own value,
 * because the term is known only after the lock was acquired.
 */
export function writeRecord({ token, claim }: HeldLock, ttlMs: number): void {
  const { nodeGroup, settings, primitive, value, fence } = claim;
  const args = [value, `${token} ${fence}`, String(ttlMs)];
  const round = runOnAllNodes(
    nodeGroup,
    settings,
    (node) => ({
      script: ELECTION_WRITE_RECORD,
      keys: recordKeys(node, primitive.key),
      args,
      // The work begins now, so the record must not wait for a second round trip.
      sendsText: true,
    }),
    { overtime: REPEATED },
  );
  nodeGroup.background.track(round.complete(), settings.waitUntil);
}

/** Asks the nodes who holds the lock, and reads the record of that leader. */
export async function readLeader(
  engine: Engine,
  settings: Settings,
  name: string,
): Promise<Leader | null> {
  const round = runOnAllNodes(
    engine.nodeGroup,
    settings,
    (node) => ({
      script: ELECTION_READ_LEADER,
      keys: recordKeys(node, settings.keyPrefix + name),
      args: [],
      isRepeatable: true,
    }),
    { hasEnoughVotes: (tally, votes) => findLeader(votes, tally) !== undefined },
  );
  const found = await round.until((tally) => findLeader(round.votes, tally));
  if (found === "unreachable") throw new QuorumUnreachableError([name], round.votes, round.nodes);
  return found === "nobody" ? null : found;
}

/** What the votes so far say. A majority has to name the same leader, but one node is enough to know its record. */
function findLeader(
  votes: readonly Vote[],
  tally: Tally,
): Leader | "nobody" | "unreachable" | undefined {
  const quorum = quorumSize(tally.nodes);
  const { nodes, id, remainingMs = Infinity } = findHolder(votes);
  if (nodes >= quorum) {
    for (const vote of votes) {
      const record = parseRecord(vote, id);
      if (record) return { ...record, remainingMs };
    }
  }
  const free = votes.filter((vote) => vote.outcome === "denied" && vote.free).length;
  if (free >= quorum) return "nobody";
  if (!isComplete(tally)) return undefined;
  return tally.failed > tally.nodes - quorum ? "unreachable" : "nobody";
}

/** Reads the record from a vote. A node replies with the holder's label, a line feed, the token and the term. */
function parseRecord(
  vote: Vote,
  holder: string | undefined,
): Pick<Leader, "candidateId" | "term"> | undefined {
  if (vote.outcome !== "denied") return undefined;
  const { id, owner = "" } = readDenial(vote);
  const [, candidateId, author, term] = /^(.*)\n(\S+) (\d+)$/s.exec(owner) ?? [];
  return candidateId && id === holder && author === holder
    ? { candidateId, term: Number(term) }
    : undefined;
}
