import { roundTimeoutMs } from "../base/settings.ts";
import { quorumSize } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import type { QueuedLease } from "../waiting/held-lock.ts";

/** A refused repair is sent again after up to this part of the timeout. */
const REPAIR_AGAIN_AT = 1 / 20;

/** After a renewal, sets the keys again on all nodes that have none. */
export function repairFreeNodes(lease: QueuedLease, votes: readonly Vote[]): void {
  votes.forEach((vote, index) => {
    if (vote.outcome === "denied" && vote.free) lease.lock.claim.repair(index, lease.remainingMs());
  });
}

/**
 * Sets the keys on nodes that have never granted them, or have missed extensions until they expired. Other nodes
 * without keys have lost data, which a repair would hide. Tries again for one timeout, because waiting clients take a
 * free key for the moment of an attempt. Resolves with whether a majority has the keys now.
 */
export async function repairAbsentNodes(
  lease: QueuedLease,
  votes: readonly Vote[],
): Promise<boolean> {
  const { claim } = lease.lock;
  const { nodes, background } = claim.nodeGroup;
  const absent = [...votes.keys()].filter(
    (index) => votes[index]?.outcome === "denied" && !claim.keyStates.hasPromised(index),
  );
  let missing =
    quorumSize(nodes.length) - votes.filter(({ outcome }) => outcome === "granted").length;
  if (absent.length < missing) return false;
  const limitMs = Math.min(roundTimeoutMs(nodes, claim.settings), lease.remainingMs());
  let isOver = false;
  await background.sleep(limitMs, (end) => {
    const send = (index: number): void => {
      if (isOver || background.isClosed) return;
      claim.repair(index, lease.remainingMs(), ({ outcome }) => {
        if (outcome === "granted" && --missing <= 0) end();
        if (outcome !== "denied" || isOver) return;
        background.schedule(1 + limitMs * REPAIR_AGAIN_AT * claim.settings.random.uniform(), () =>
          send(index),
        );
      });
    };
    absent.forEach(send);
  });
  isOver = true;
  return missing <= 0;
}
