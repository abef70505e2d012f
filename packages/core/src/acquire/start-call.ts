import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { shortLived } from "../runtime/short-lived.ts";
import { CancellableWait } from "../waiting/cancellable-wait.ts";
import { Place } from "../waiting/place.ts";
import { ImmediateTurn, Turn } from "../waiting/turn.ts";
import { BackoffWaiter } from "./backoff-waiter.ts";
import type { Call } from "./call.ts";
import type { Engine } from "./engine.ts";
import { LineWaiter } from "./line-waiter.ts";
import { TryWaiter } from "./try-waiter.ts";
import type { WaitPolicy } from "./wait-policy.ts";
import type { Waiter } from "./waiter.ts";

/** Chooses how a call waits: in this process, and between its attempts. */
export function startCall(
  engine: Engine,
  primitive: Primitive,
  settings: Settings,
  policy: WaitPolicy,
): { readonly call: Call; readonly waiter: Waiter } {
  const { nodes, clock } = engine.nodeGroup;
  const createPlace = (): Place => new Place(engine.lines, primitive, settings);
  const createCall = (turn: Turn, waitMs: number): Call => {
    const wait = new CancellableWait(clock, waitMs, settings.signal, engine.activeWaits);
    return shortLived({ engine, primitive, settings, policy, wait, turn });
  };

  const hasLine = primitive.lines.length > 0 && !policy.ignoresLine;
  if (hasLine && !policy.isTry && settings.waitMs > 0) {
    const place = createPlace();
    const call = createCall(new Turn(engine, primitive, settings, place), settings.waitMs);
    return { call, waiter: new LineWaiter(call, place) };
  }
  // A call that does not wait in the line still needs a place, so that its release wakes the next waiter.
  const place = hasLine && settings.wakeUp ? createPlace() : undefined;
  if (policy.isTry) {
    const turn = new ImmediateTurn(engine, primitive, settings, place);
    const call = createCall(turn, roundTimeoutMs(nodes, settings));
    return { call, waiter: new TryWaiter(call, place) };
  }
  const call = createCall(new Turn(engine, primitive, settings, place), settings.waitMs);
  return { call, waiter: new BackoffWaiter(call, place) };
}
