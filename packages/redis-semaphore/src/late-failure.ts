import { type FailedVote, type Round, systemClock } from "@redlatch/core/internal";
import type { RedisClient } from "./options.ts";

/** By default, ioredis gives up a queued command after at most 42 seconds. */
const LONGEST_WAIT_MS = 60_000;

/** A round tells nobody of a vote that arrives after its timeout, so it is read at this interval. */
const POLL_MS = 100;

/**
 * Finds out whether a client fails a command that has timed out. That can take longer than a lock lasts. Waits only
 * while the client has a reason to give up, because a server that merely hangs is no error in redis-semaphore.
 *
 * @param round - A round on this one client.
 */
export async function findLateFailure(
  round: Round,
  client: RedisClient,
): Promise<FailedVote | undefined> {
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const [vote] = round.votes;
    if (vote?.outcome !== "failed") return undefined;
    if (vote.reason !== "timeout" || waitedMs >= LONGEST_WAIT_MS) return vote;
    if (!mayGiveUp(client)) return undefined;
    // If the program has closed its client, this timer must not keep the process alive.
    await new Promise<void>((resolve) => systemClock.after(POLL_MS, resolve, true));
  }
}

function mayGiveUp(client: RedisClient): boolean {
  const { status, options } = client as { status?: string; options?: { commandTimeout?: number } };
  return status === "reconnecting" || status === "connecting" || Boolean(options?.commandTimeout);
}
