import { findHolder, type Holder, quorumSize } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import { readLineStatuses } from "../line/lines.ts";
import { MutexPrimitive } from "../mutex/mutex.ts";
import { failedVote, requestVote } from "../nodes/run-script.ts";
import { reportPause } from "../nodes/server-check.ts";
import { examineAll, type GuardVote } from "../quorum/restart-guard.ts";
import { sendRound } from "../quorum/send-round.ts";
import { needsEveryVote } from "../quorum/worker-round.ts";
import { hideFromLogs } from "../runtime/hide-from-logs.ts";
import type { OpenedInspection } from "./redlock-state.ts";

/** What one node says about a lock. */
export type NodeInspection =
  | { readonly node: string; readonly state: "free" }
  | {
      readonly node: string;
      readonly state: "held";
      readonly token?: string;
      readonly owner?: string;
      readonly remainingMs?: number;
      /** What is left of the node's pause after a restart or failover, in milliseconds, if it is in one. */
      readonly quarantinedMs?: number;
    }
  | { readonly node: string; readonly state: "failed"; readonly cause: Error }
  /** The node has no key, but may have forgotten locks. Its pause lasts for this many more milliseconds. */
  | { readonly node: string; readonly state: "quarantined"; readonly quarantinedMs: number };

/** Result of `inspect`. `console.log` does not show its tokens, but its JSON has them. */
export interface Inspection {
  readonly resource: string;
  /**
   * `held`: a majority names one holder. `free`: a majority has no key. `unreachable`: half of the nodes or more timed
   * out, failed or are in a pause. `split`: none of these, as during an attempt or after lost data.
   */
  readonly verdict: "free" | "held" | "split" | "unreachable";
  /** The holder that most nodes name, if there is one. */
  readonly holder?: Pick<Holder, "token" | "owner" | "remainingMs">;
  /**
   * How many processes wait for the lock, up to 128. Calls that wait behind a holder of the same Redlock do not count.
   */
  readonly waiters: number;
  readonly nodes: readonly NodeInspection[];
}

/** Asks every node who holds `resource`. Waits until all have answered or reached their timeouts. */
export async function inspect(
  { engine, settings, guardAction, overtime }: OpenedInspection,
  resource: string,
  lines?: readonly string[],
): Promise<Inspection> {
  const mutex = new MutexPrimitive([resource], settings);
  // No key has a new token, so the nodes report every holder as another client.
  const contents = { value: settings.random.token(), fence: undefined };
  const pauses: Vote[] = [];
  const round = sendRound(engine.nodeGroup, {
    key: mutex.key,
    settings,
    overtime,
    hasEnoughVotes: needsEveryVote,
    send(node, index, onVote, options) {
      const serverCheck = reportPause(settings, (abstention) => {
        pauses[index] = failedVote(node.name, abstention);
      });
      const read = { ...mutex.read(node, contents), serverCheck };
      const command = engine.lines.addVisit(node, read, { lines: lines ?? mutex.lines });
      requestVote(node, { ...command, isRepeatable: true }, options, onVote);
    },
  });
  await round.complete();
  const guards = settings.restartGuard
    ? await examineAll(engine.nodeGroup, settings, guardAction, overtime)
    : [];
  const nodes = round.votes.map((vote, index) =>
    toNodeInspection(vote, guards[index] ?? pauses[index]),
  );
  const { nodes: names, id: _, ...holder } = findHolder(round.votes);
  hideFromLogs(holder, "token");
  const quorum = quorumSize(round.nodes);
  const count = (state: NodeInspection["state"]): number =>
    nodes.filter((node) => node.state === state).length;
  const verdict =
    names >= quorum
      ? "held"
      : count("free") >= quorum
        ? "free"
        : round.nodes - count("failed") - count("quarantined") >= quorum
          ? "split"
          : "unreachable";
  const waiters = Math.max(0, ...readLineStatuses(round.votes).map(({ ahead }) => ahead));
  return { resource, verdict, waiters, nodes, ...(names > 0 && { holder }) };
}

function toNodeInspection(vote: Vote, guard: GuardVote | undefined): NodeInspection {
  const { node } = vote;
  if (vote.outcome === "failed") return { node, state: "failed", cause: vote.cause };
  const abstention = guard?.outcome === "failed" ? guard : undefined;
  const quarantine = abstention?.quarantinedMs && { quarantinedMs: abstention.quarantinedMs };
  if (vote.outcome === "denied" && vote.free) {
    const pending = guard?.isPending && { isPending: true };
    if (quarantine) return { node, state: "quarantined", ...quarantine, ...pending };
    return abstention
      ? { node, state: "failed", cause: abstention.cause }
      : { node, state: "free" };
  }
  const { outcome, ...found } = vote;
  // A copy of a vote lacks its token.
  const token = vote.outcome === "denied" && vote.token !== undefined && { token: vote.token };
  const inspection: NodeInspection = { ...found, ...token, ...quarantine, state: "held" };
  hideFromLogs(inspection, "token");
  return inspection;
}
