import type { Settings } from "../base/settings.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { CancellableWait } from "../waiting/cancellable-wait.ts";
import type { Turn } from "../waiting/turn.ts";
import type { Engine } from "./engine.ts";
import type { LookupPolicy } from "./wait-policy.ts";

/** One call that acquires a lock. */
export class Call {
  readonly engine: Engine;
  readonly turn: Turn;
  readonly settings: Settings;
  readonly policy: Partial<LookupPolicy>;
  /** The time that the call has left, and whether it was aborted. */
  readonly wait: CancellableWait;

  constructor(engine: Engine, turn: Turn, policy: Partial<LookupPolicy>, waitMs: number) {
    const { settings } = turn;
    this.engine = engine;
    this.turn = turn;
    this.settings = settings;
    this.policy = policy;
    const { nodeGroup, activeWaits } = engine;
    this.wait = new CancellableWait(nodeGroup.clock, waitMs, settings.signal, activeWaits);
  }

  /** The lock that the caller has asked for. */
  get primitive(): Primitive {
    return this.turn.primitive;
  }
}
