import {
  DEFAULT_KEY_PREFIX,
  FENCE_PREFIX,
  MARKER_PREFIX,
  READERS_PREFIX,
  TERM_PREFIX,
  WAITING_PREFIX,
} from "@redlatch/core/internal";
import type { LockSettings } from "./lock-settings.ts";

/** What an ACL user may need permissions for. */
export type Feature = "locks" | "wakeUps" | "fencing" | "readLocks" | "restartGuard" | "elections";

/** The permissions that an ACL user needs, for the rows of the table in docs/operations.md. */
export const PERMISSIONS: Readonly<Record<Feature, string>> = {
  locks: `+evalsha +eval +get +set +del +pttl +pexpire +select +info ~${DEFAULT_KEY_PREFIX}*`,
  wakeUps: `+publish +subscribe +unsubscribe &${DEFAULT_KEY_PREFIX}*`,
  fencing: `+time ~${FENCE_PREFIX}*`,
  readLocks: `+time +zadd +zrem +zscore +zrange +zremrangebyscore ~${READERS_PREFIX}* ~${WAITING_PREFIX}*`,
  restartGuard: `+time ~${MARKER_PREFIX}*`,
  elections: `+time ~${FENCE_PREFIX}* ~${TERM_PREFIX}*`,
};

/** The permissions for a feature, with the key prefix that is in use. */
export const listPermissions = (feature: Feature, { keyPrefix }: LockSettings): string =>
  PERMISSIONS[feature].replace(DEFAULT_KEY_PREFIX, () => keyPrefix);
