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
  const { isTry, ignoresLine } = policy;
  const hasLine = primitive.lines.length > 0 && !ignoresLine;
  const waitsInLine = hasLine && !isTry && settings.waitMs > 0;
  // A call that does not wait in the line still needs a place, so that its release wakes the next waiter.
  const needsPlace = waitsInLine || (hasLine && settings.wakeUp);
  const place = needsPlace ? new Place(engine.lines, primitive, settings) : undefined;

  if (isTry) {
    const turn = new ImmediateTurn(engine, primitive, settings, place);
    const waitMs = roundTimeoutMs(engine.nodeGroup.nodes, settings);
    return new TryWaiter(new Call(engine, turn, policy, waitMs), place);
  }
  const turn = policy.turn ?? new Turn(engine, primitive, settings, place);
  const call = new Call(engine, turn, policy, settings.waitMs);
  return waitsInLine && place ? new LineWaiter(call, place) : new BackoffWaiter(call, place);
}
