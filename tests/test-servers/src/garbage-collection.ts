import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { pollUntil } from "./polling.ts";

let collect: (() => void) | undefined;

/**
 * Collects garbage until the condition is met.
 *
 * No fixed number of collections is enough. While V8 optimizes a function on another thread, it keeps that closure and
 * all that the closure can reach. On a busy machine, that can take long.
 *
 * @param what - The awaited fact, for the error message.
 * @throws Error after the timeout of `pollUntil`.
 */
export async function collectGarbageUntil(what: string, isMet: () => boolean): Promise<void> {
  if (!collect) setFlagsFromString("--expose-gc");
  collect ??= runInNewContext("gc");
  await pollUntil(what, async () => {
    // A WeakRef keeps its target for the rest of the turn in which it was created or read.
    await nextTurn();
    collect?.();
    return isMet();
  });
}

/**
 * Collects garbage, and waits until finalizers have run. Use it to show that something survives, or before a
 * measurement. It may miss an object that V8 still keeps, so it cannot show that something is freed.
 */
export async function collectGarbage(): Promise<void> {
  const finalized = new Set<number>();
  const registry = new FinalizationRegistry<number>((round) => finalized.add(round));
  // Registries take turns. The second round comes after all finalizers of the first.
  for (const round of [1, 2]) {
    registry.register({}, round);
    await collectGarbageUntil("a finalizer has run", () => finalized.has(round));
  }
  // This use keeps the registry alive until here. A collected registry would call nothing.
  registry.unregister(finalized);
}
