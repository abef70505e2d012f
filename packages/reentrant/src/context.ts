import type { Hold } from "./hold.ts";
import { type Scope, waitsForAny } from "./scope.ts";

/** The innermost hold on each resource, of the calls in which some code was started. */
export type Context = ReadonlyMap<string, Hold>;

/**
 * The hold that a new call may borrow. After its work has ended, a hold only serves the nested calls that it is waiting
 * for, which would otherwise wait for themselves. If it served all, background loops could keep it for ever.
 */
export function findHold(context: Context, name: string): Hold | undefined {
  for (let hold = context.get(name); hold; hold = hold.parent) {
    if (hold.scope.isRunning || waitsForAny(hold.scope, findRunningScopes(context))) return hold;
  }
  return undefined;
}

/** What a new scope takes over. A job that schedules the next one must not pass on the holds of all jobs before it. */
export function inherit(context: Context): [string, Hold][] {
  return [...context].filter(([, hold]) => hold.open);
}

function findRunningScopes(context: Context): Scope[] {
  const scopes: Scope[] = [];
  for (const innermost of context.values()) {
    for (let hold: Hold | undefined = innermost; hold; hold = hold.parent) {
      if (hold.scope.isRunning) scopes.push(hold.scope);
    }
  }
  return scopes;
}
