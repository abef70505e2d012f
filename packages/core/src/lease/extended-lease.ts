import type { RedlockError } from "../base/errors.ts";
import type { Settings } from "../base/settings.ts";
import type { Vote, VotesByNode } from "../base/vote.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { QueuedLease } from "../queue/held-lock.ts";
import type { Instant } from "../runtime/clock.ts";
import type { LossNotice } from "./loss-notice.ts";

/** What `Extender` and its parts ask of their lease. `BaseLease` describes the members. */
export interface ExtendedLease extends QueuedLease {
  readonly nodeGroup: NodeGroup;
  readonly settings: Settings;
  readonly resources: readonly string[];
  readonly deadline: Instant;
  readonly notice: LossNotice;
  notHeldError(): RedlockError;
  renew(deadline: Instant, votes: Readonly<VotesByNode>, now: Instant): void;
  lose(why: string, votes: readonly Vote[]): void;
  schedule(): void;
  /** Called when an automatic extension has renewed the lease. */
  afterAutomaticRenewal?(): void;
}
