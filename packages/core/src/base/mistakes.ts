import { findLazyKind } from "../runtime/lazy-value.ts";
import { readTag } from "../runtime/read-tag.ts";
import { quoteNames } from "./errors.ts";

/* Mistakes in a call that the types do not always catch, and that would give a wrong result. */

/** A signal, a controller, a request or a promise has no properties of its own, so it passes for empty options. */
export function refuseBuiltInOptions(
  options: object | undefined,
  advice = "pass a plain object, such as { signal }",
): void {
  const tag = readTag(options);
  if (tag === undefined || Object.keys(options as object).length > 0) return;
  throw new TypeError(`options must not be the ${tag} itself: ${advice}`);
}

/**
 * Refuses work after the options of a method that resolves with a lease. Such a method has one public overload without
 * that parameter, so that TypeScript refuses the call, too.
 */
export function refuseWork(method: string, work: unknown): void {
  if (typeof work !== "function") return;
  throw new TypeError(
    `${method}() runs no work, and resolves with a lease that you release: to run a function under the lock, call using or tryUsing`,
  );
}

/** Says what is wrong if work has returned a generator or an Observable, which runs only after the release. */
export function describeLazyValue(value: unknown, resources: Iterable<string>): string | undefined {
  const kind = findLazyKind(value);
  if (!kind) return undefined;
  return `the work for ${quoteNames([...resources])} has run, and has returned ${kind.name}. The lock ends when the work returns, so it does not protect ${kind.delayed}: ${kind.advice}`;
}

export function refuseLazyValue(value: unknown, resources: Iterable<string>): void {
  const mistake = describeLazyValue(value, resources);
  if (mistake) throw new TypeError(mistake);
}
