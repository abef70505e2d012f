import { quorumSize, type Vote } from "@redlatch/core/internal";
import {
  Failure,
  HiddenProperties,
  type RetrySettings,
  retry,
  type ServerList,
} from "@redlatch/drop-in";
import { createExecutionError, ResourceLockedError } from "./errors.ts";
import type { Client, ExecutionStats } from "./stats.ts";

// These contain the clients, whose options contain the password.
const hiddenVotes = new HiddenProperties<Pick<ExecutionStats, "votesFor" | "votesAgainst">>(
  "votesFor",
  "votesAgainst",
);

interface Voted {
  readonly votes: readonly Vote[];
}

/**
 * Repeats an operation on a lock until it succeeds, and converts the votes to stats.
 *
 * @throws ExecutionError with the stats of all attempts.
 */
export async function execute<Result extends Voted>(
  servers: ServerList,
  resources: readonly string[],
  settings: RetrySettings,
  operation: () => Promise<Result | Failure>,
): Promise<{ result: Result; attempts: Promise<ExecutionStats>[] }> {
  const attempts: Promise<ExecutionStats>[] = [];
  const note = (votes: readonly Vote[]): void => {
    attempts.push(Promise.resolve(createStats(servers, votes, resources.length)));
  };
  const result = await retry(operation, settings, note);
  if (result instanceof Failure) throw createExecutionError(result.createError(), attempts);
  note(result.votes);
  return { result, attempts };
}

function createStats(
  servers: ServerList,
  votes: readonly Vote[],
  resources: number,
): ExecutionStats {
  const { clients } = servers;
  const { nodes } = servers.nodeGroup;
  const votesFor = new Set<Client>();
  const votesAgainst = new Map<Client, Error>();
  for (const vote of votes) {
    const client = clients[nodes.findIndex(({ name }) => name === vote.node)] as Client;
    if (vote.outcome === "granted") votesFor.add(client);
    else if (vote.outcome === "failed") votesAgainst.set(client, vote.cause);
    else votesAgainst.set(client, reportRefusal(servers, resources));
  }
  const membershipSize = nodes.length;
  const stats = { membershipSize, quorumSize: quorumSize(membershipSize) };
  return hiddenVotes.define(stats, { votesFor, votesAgainst });
}

function reportRefusal({ onFailure }: ServerList, resources: number): Error {
  const error = new ResourceLockedError(
    `The operation was applied to: 0 of the ${resources} requested resources.`,
  );
  onFailure(error);
  return error;
}
