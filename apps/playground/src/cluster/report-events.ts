import type { Vote } from "@redlatch/core";
import type { Worker } from "../workers/worker.ts";
import type { Ballot } from "./ballot.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { WorkerHappening } from "./happening.ts";

/** Reports the events of a worker's Redlock, and notes the votes that it has counted. */
export function reportEvents(
  { redlock }: Worker,
  ballot: Ballot,
  nodes: readonly ClusterNode[],
  report: (kind: WorkerHappening) => void,
): void {
  redlock.on("attempt", ({ verdict, votes }) => {
    ballot.close(votes);
    noteQuarantine(votes, nodes);
    if (verdict === "lost") {
      const outcome = describeDefeat(votes, nodes.length);
      if (outcome) report(outcome);
    }
  });
  redlock.on("acquired", () => report("acquired"));
  redlock.on("extended", () => report("extended"));
  redlock.on("released", ({ outcome }) => {
    if (outcome === "released") report("released");
  });
}

/** Returns undefined if another worker holds the lock, which is the usual reason. */
function describeDefeat(votes: readonly Vote[], nodes: number): WorkerHappening | undefined {
  const quorum = Math.floor(nodes / 2) + 1;
  const failed = votes.filter(({ outcome }) => outcome === "failed").length;
  if (nodes - failed < quorum) return "no-quorum";
  const byHolder = new Map<string, number>();
  for (const vote of votes) {
    if (vote.outcome !== "denied" || !vote.owner) continue;
    byHolder.set(vote.owner, (byHolder.get(vote.owner) ?? 0) + 1);
  }
  // Votes that are still missing could be for the holder that was named.
  const missing = nodes - votes.length;
  const most = Math.max(0, ...byHolder.values());
  return most + missing + failed < quorum ? "split" : undefined;
}

function noteQuarantine(votes: readonly Vote[], nodes: readonly ClusterNode[]): void {
  for (const vote of votes) {
    const node = nodes.find(({ name }) => name === vote.node);
    if (vote.outcome === "failed") node?.noteQuarantine(vote.quarantinedMs ?? 0);
  }
}
