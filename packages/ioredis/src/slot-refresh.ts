import type { Driver } from "./client.ts";

/** The shortest time between two refreshes. Each one opens a connection, and all processes ask during a failover. */
const REFRESH_INTERVAL_MS = 250;

/**
 * Returns a function that runs `send`, and refreshes the Cluster's slots if that has reopened a lost connection.
 *
 * When a slot's master is lost, ioredis asks another node, whose MOVED makes it refresh its slots. iovalkey 0.4 connects
 * to the same address again, and refreshes only to send a failed command again, which locks must not do. Without this
 * function, it would never find the new master.
 *
 * The event `-node` is no substitute. It comes before the failover, and that refresh would make ioredis list the dead
 * master again.
 */
export function createSlotRefresh(cluster: Driver): <Reply>(send: () => Reply) => Reply {
  let addedNodes = 0;
  let refreshedMs = -Infinity;
  cluster.on("+node", () => addedNodes++);
  return (send) => {
    const addedBefore = addedNodes;
    const reply = send();
    if (addedNodes > addedBefore && performance.now() - refreshedMs >= REFRESH_INTERVAL_MS) {
      refreshedMs = performance.now();
      cluster.refreshSlotsCache?.();
    }
    return reply;
  };
}
