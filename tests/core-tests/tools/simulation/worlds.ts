import { simulate, simulateElections, simulateSharedLocks } from "@redlatch/testing/simulator";
import { simulateHeartbeats } from "./simulate-heartbeats.ts";
import { simulateOnce } from "./simulate-once.ts";

/** What can be simulated. */
export type World = "locks" | "elections" | "shared-locks" | "once" | "heartbeats";

export const WORLDS: {
  readonly locks: typeof simulate;
  readonly elections: typeof simulateElections;
  readonly "shared-locks": typeof simulateSharedLocks;
  readonly once: typeof simulateOnce;
  readonly heartbeats: typeof simulateHeartbeats;
} = {
  locks: simulate,
  elections: simulateElections,
  "shared-locks": simulateSharedLocks,
  once: simulateOnce,
  heartbeats: simulateHeartbeats,
};
