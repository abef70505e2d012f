import type { Engine } from "../acquire/engine.ts";
import { RELEASE_OUTCOMES, type ReleaseOutcome } from "../base/events.ts";
import type { Settings } from "../base/settings.ts";
import { majorityAnswer } from "../base/tally.ts";
import { requestPlainVote } from "../nodes/run-script.ts";
import { sendRound } from "../quorum/send-round.ts";

/** Deletes the resource's key on every node, whether or not this process holds the lock. */
export async function forceRelease(
  engine: Engine,
  settings: Settings,
  resource: string,
): Promise<ReleaseOutcome> {
  const key = settings.keyPrefix + resource;
  const round = sendRound(engine.nodeGroup, {
    key,
    send: (node, _, onVote, options) => requestPlainVote(node, ["DEL", key], options, onVote),
    settings,
  });
  // After the deletion was sent, because the lease releases its keys: they would be gone, as if there had been no lock.
  const own = engine.leases
    .toArray()
    .filter(({ lock }) => lock.claim.primitive.resources.includes(resource));
  for (const lease of own) lease.lose("it was deleted by forceRelease");
  for (const keys of engine.restartWatch?.lostKeys ?? [])
    if (keys.claim.primitive.resources.includes(resource)) keys.giveUp();
  engine.nodeGroup.background.track(round.complete(), settings.waitUntil);
  const outcome = RELEASE_OUTCOMES[await round.until(majorityAnswer)];
  const mayBeOvertaken = own.length > 0 && !engine.nodeGroup.isOrdered;
  return outcome === "expired" && mayBeOvertaken ? "released" : outcome;
}
