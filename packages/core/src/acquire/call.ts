import type { Settings } from "../base/settings.ts";
import type { Primitive } from "../quorum/primitive.ts";
import type { CancellableWait } from "../waiting/cancellable-wait.ts";
import type { Turn } from "../waiting/turn.ts";
import type { Engine } from "./engine.ts";
import type { LookupPolicy } from "./wait-policy.ts";

/** One call that acquires a lock. */
export interface Call {
  readonly engine: Engine;
  /** The lock that the caller has asked for. */
  readonly primitive: Primitive;
  readonly settings: Settings;
  readonly policy: Partial<LookupPolicy>;
  /** The time that the call has left, and whether it was aborted. */
  readonly wait: CancellableWait;
  readonly turn: Turn;
}
