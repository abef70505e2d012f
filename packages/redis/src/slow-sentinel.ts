import { after, OPEN_TIMEOUT_MS } from "@redlatch/connection";
import type { Sentinel } from "./client.ts";

const LOOK_EVERY_MS = 250;

/**
 * Calls back if a sentinel's first connection lasts for two looks in a row, which is 250 to 500 ms. It may be waiting for
 * a master that is down, which no event of node-redis 5 reports. One look is not enough, because a task that blocks the
 * process must not make the sentinel look slow.
 */
export function watchForSlowConnection(sentinel: Sentinel, onSlow: () => void): void {
  // The program may call `connect()` after it has created the node.
  let looksLeft = OPEN_TIMEOUT_MS / LOOK_EVERY_MS;
  let wasConnecting = false;
  const look = (): void => {
    if (sentinel.isReady) return;
    if (wasConnecting && sentinel.isOpen) {
      onSlow();
      return;
    }
    wasConnecting = sentinel.isOpen;
    looksLeft--;
    if (looksLeft > 0) after(LOOK_EVERY_MS, look);
  };
  if (!sentinel.isReady) after(LOOK_EVERY_MS, look);
}
