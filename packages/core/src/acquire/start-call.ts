import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { Place } from "../line/place.ts";
import { Turn } from "../queue/turn.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { BackoffCall } from "./backoff-call.ts";
import type { Call } from "./call.ts";
import type { Engine } from "./engine.ts";
import { LineCall } from "./line-call.ts";
import { TryCall } from "./try-call.ts";
import type { WaitPolicy } from "./wait-policy.ts";

/** Chooses how a call waits: in this process, and between its attempts. */
export function startCall(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy: WaitPolicy,
): Call {
  const place = createPlace(engine, primitive, settings, policy);
  const turn = policy.turn ?? new Turn(engine, primitive, settings, { place, isTry: policy.isTry });
  return createCall(engine, turn, policy, place);
}

/** Creates the place of a call in the line on the nodes, if it needs one. */
export function createPlace(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  { isTry, ignoresLine }: WaitPolicy,
): Place | undefined {
  if (primitive.lines.length === 0 || ignoresLine) return undefined;
  const waits = !isTry && settings.waitMs > 0;
  // A call that does not wait in the line still needs a place, so that its release wakes the next waiter.
  return waits || settings.wakeUp ? new Place(engine.lines, primitive, settings) : undefined;
}

/** Chooses how the call of this turn waits between its attempts. */
export function createCall(
  engine: Engine,
  turn: Turn,
  policy: WaitPolicy,
  place: Place | undefined,
): Call {
  const { settings } = turn;
  if (policy.isTry) {
    const waitMs = roundTimeoutMs(engine.nodeGroup.nodes, settings);
    return new TryCall(engine, turn, policy, waitMs, place);
  }
  if (place && settings.waitMs > 0) return new LineCall(engine, turn, policy, place);
  return new BackoffCall(engine, turn, policy, settings.waitMs, place);
}
