import { StaleTokenError } from "../base/errors.ts";
import { formatValue } from "../runtime/format-value.ts";

/**
 * Refuses late writers to data that a single process keeps in memory, or to a device that only this process talks to.
 * It remembers the largest fencing token of each resource and refuses smaller ones. Writers in other processes send
 * their tokens.
 *
 * If the data outlives the process, save its fence with it and `pass` it after loading. Data in a database is checked
 * there, see docs/guides/fencing.md.
 *
 * @example
 * ```ts
 * import { FenceGate } from "@redlatch/core";
 *
 * const gate = new FenceGate();
 * const prices = new Map<string, number>();
 *
 * function setPrice(article: string, price: number, token: number): void {
 *   gate.pass(article, token); // throws StaleTokenError
 *   prices.set(article, price); // in the same turn: nobody passes in between
 * }
 * ```
 */
export class FenceGate {
  readonly #fences = new Map<string, number>();

  /**
   * Accepts a writer whose token is the largest so far, or equal to it. Smaller tokens are refused from then on.
   * Writes that take longer than this turn of the event loop, such as those to a device, can overtake each other. Do
   * them one after another, and call `pass` right before each.
   *
   * @param resource - What is written to, by the name of its lock.
   * @param token - The `fencingToken` of the writer's lease.
   * @throws StaleTokenError (STALE_TOKEN) if a larger token has been seen.
   * @throws TypeError or RangeError if the resource or token is invalid.
   */
  pass(resource: string, token: number): void {
    if (typeof resource !== "string" || !resource) {
      throw new TypeError(`a resource must be a non-empty string, got ${formatValue(resource)}`);
    }
    checkToken(token);
    const fence = this.fenceOf(resource);
    if (fence > token) throw new StaleTokenError(resource, token, fence);
    this.#fences.set(resource, token);
  }

  /** The largest token that was accepted for the resource, or 0. */
  fenceOf(resource: string): number {
    return this.#fences.get(resource) ?? 0;
  }

  /** Forgets a resource whose data was deleted for good. A late writer would be accepted again. */
  forget(resource: string): void {
    this.#fences.delete(resource);
  }
}

function checkToken(token: unknown): void {
  if (Number.isSafeInteger(token) && (token as number) > 0) return;
  const ErrorClass = typeof token === "number" ? RangeError : TypeError;
  const hint = token === undefined ? ": is the lease of a Redlock with { fencing: true }?" : "";
  throw new ErrorClass(`a token must be a positive safe integer, got ${formatValue(token)}${hint}`);
}
