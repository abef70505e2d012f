/* The engine is not in the public API of the core. This package bundles it from the sources. */
export { acquire } from "../../core/src/acquire/acquire.ts";
export { isComplete, lossReason, majorityAnswer, quorumSize } from "../../core/src/base/tally.ts";
export {
  type CallOptions,
  isRedlockError,
  type RedisNode,
  Redlock,
  type Vote,
} from "../../core/src/index.ts";
export type { LeaseState } from "../../core/src/lease/lease-state.ts";
export type { Script } from "../../core/src/nodes/script.ts";
export { type Broadcast, runOnAllNodes } from "../../core/src/quorum/broadcast.ts";
export type { BuildCall, Primitive } from "../../core/src/quorum/primitive.ts";
export { systemClock } from "../../core/src/runtime/clock.ts";
export { CancellableWait } from "../../core/src/waiting/cancellable-wait.ts";
