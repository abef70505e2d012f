import { after, OPEN_TIMEOUT_MS } from "@redlatch/connection";
import type { Sentinel } from "./client.ts";

const LOOK_EVERY_MS = 250;

/**
 * Calls back if a sentinel's first connection takes about half a second or more. It may be waiting for a master that is
 * down, which no event of node-redis 5 reports. The sentinel has to be connecting at two looks in a row, because one task
 * that blocks the process must not make it look slow.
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
