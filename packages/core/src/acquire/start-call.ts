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
  if (policy.isTry) {
    const turn = new ImmediateTurn(engine, primitive, settings, place);
    const waitMs = roundTimeoutMs(engine.nodeGroup.nodes, settings);
    return createWaiter(new Call(engine, turn, policy, waitMs), place);
  }
  const turn = policy.turn ?? new Turn(engine, primitive, settings, place);
  return createWaiter(new Call(engine, turn, policy, settings.waitMs), place);
}

/** Ends the waiter of a call that has moved to another primitive, and returns one for the line of that. */
export function replaceWaiter(outdated: Waiter): Waiter {
  const { call, failedAttempts } = outdated;
  const { engine, primitive, settings, policy, turn } = call;
  outdated.end();
  const place = createPlace(engine, primitive, settings, policy);
  turn.takePlace(place);
  const waiter = createWaiter(call, place);
  waiter.failedAttempts = failedAttempts;
  return waiter;
}

function createPlace(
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

function createWaiter(call: Call, place: Place | undefined): Waiter {
  if (call.policy.isTry) return new TryWaiter(call, place);
  const waitsInLine = place && call.settings.waitMs > 0;
  return waitsInLine ? new LineWaiter(call, place) : new BackoffWaiter(call, place);
}
