import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { Place } from "../waiting/place.ts";
import { ImmediateTurn, Turn } from "../waiting/turn.ts";
import { BackoffWaiter } from "./backoff-waiter.ts";
import { Call } from "./call.ts";
import type { Engine } from "./engine.ts";
import { LineWaiter } from "./line-waiter.ts";
import { TryWaiter } from "./try-waiter.ts";
import type { WaitPolicy } from "./wait-policy.ts";
import type { Waiter } from "./waiter.ts";

/** Chooses how a call waits: in this process, and between its attempts. Returns the waiter, which has the call. */
export function startCall(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy: WaitPolicy,
): Waiter {
  const place = createPlace(engine, primitive, settings, policy);
  const turn = policy.isTry
    ? new ImmediateTurn(engine, primitive, settings, place)
    : (policy.turn ?? new Turn(engine, primitive, settings, place));
  return createWaiter(engine, turn, policy, place);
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
export function createWaiter(
  engine: Engine,
  turn: Turn,
  policy: WaitPolicy,
  place: Place | undefined,
): Waiter {
  const { settings } = turn;
  if (policy.isTry) {
    const waitMs = roundTimeoutMs(engine.nodeGroup.nodes, settings);
    return new TryWaiter(new Call(engine, turn, policy, waitMs), place);
  }
  const call = new Call(engine, turn, policy, settings.waitMs);
  return place && settings.waitMs > 0
    ? new LineWaiter(call, place)
    : new BackoffWaiter(call, place);
}
