import { after, OPEN_TIMEOUT_MS } from "@redlatch/connection";
import { systemClock } from "@redlatch/core/internal";
import type { Sentinel } from "./client.ts";

/*
 * A sentinel of node-redis connects in two steps: it asks a Sentinel for the master, and then it connects to both. Each
 * step takes two replies of that Sentinel. These signs of an outage cause no event:
 *
 * - If the Sentinel says that the master is down, the driver sleeps for a second in the first step.
 * - If the master refuses the connection, its client tries again after 50 to 250 ms, and then less often. node-redis
 *   6.2 and later also sleep for a second in the second step. Only 6.4 and later emit "client-error".
 */

const LOOK_EVERY_MS = 250;
/** The third look at a step is the first after this time. A fourth could come just after the driver's sleep. */
const SLOW_STEP_MS = 400;

type Step = "closed" | "asking" | "connecting";

/**
 * Calls back if a sentinel's first connection is so slow that its master may be down: if one step lasts for three looks
 * (500 to 750 ms), or the connection to the master for two (250 to 500 ms). So a shorter outage can be missed, and a
 * healthy Sentinel can count as slow if each reply takes over 200 ms. One look is never enough, because a task that
 * blocks the process must not make the sentinel look slow.
 */
export function watchForSlowConnection(sentinel: Sentinel, onSlow: () => void): void {
  // The program may call `connect()` after it has created the node.
  let looksLeft = OPEN_TIMEOUT_MS / LOOK_EVERY_MS;
  let lastStep: Step = "closed";
  let stepSinceMs = 0;
  let wasWithoutMaster = false;
  const look = (): void => {
    if (sentinel.isReady) return;
    const step = readStep(sentinel);
    const nowMs = systemClock.monotonicMs();
    if (step !== lastStep) stepSinceMs = nowMs;
    const isStepSlow = step !== "closed" && nowMs - stepSinceMs > SLOW_STEP_MS;
    const isWithoutMaster = step === "connecting" && !sentinel.getMasterNode();
    if (isStepSlow || (isWithoutMaster && wasWithoutMaster)) {
      onSlow();
      return;
    }
    lastStep = step;
    wasWithoutMaster = isWithoutMaster;
    looksLeft--;
    if (looksLeft > 0) after(LOOK_EVERY_MS, look);
  };
  if (!sentinel.isReady) after(LOOK_EVERY_MS, look);
}

function readStep(sentinel: Sentinel): Step {
  if (!sentinel.isOpen) return "closed";
  return sentinel.getSentinelNode?.() ? "connecting" : "asking";
}
