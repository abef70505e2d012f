import type { RedlockError } from "../base/errors.ts";
import type { Clock } from "../runtime/clock.ts";
import type { CreateRefusal, QueueEntry } from "./queue-entry.ts";

/** An outage counts for at least this long after an attempt has found it. */
const REMEMBERED_MS = 5_000;

/**
 * The resources whose latest attempt has found an outage. A call that gives up in the queue has not asked the nodes, and
 * would otherwise blame a holder. A queue cannot keep this, because it ends with its last call.
 */
export class Outages {
  readonly #clock: Clock;
  /** By resource: until when its outage counts, by the monotonic clock. */
  readonly #untilMs = new Map<string, number>();
  /** All resources share the latest refusal, because each keeps several kilobytes of its attempt in memory. */
  #createRefusal: CreateRefusal | undefined;
  #nextSweepMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Notes that an attempt for these resources has found an outage.
   *
   * @param nextResultMs - How long it can take until another attempt has a result.
   */
  add(resources: readonly string[], createRefusal: CreateRefusal, nextResultMs: number): void {
    this.#sweep();
    const untilMs = this.#clock.monotonicMs() + Math.max(REMEMBERED_MS, nextResultMs);
    for (const resource of resources)
      this.#untilMs.set(resource, Math.max(untilMs, this.#untilMs.get(resource) ?? 0));
    this.#createRefusal = createRefusal;
  }

  /** Notes that the nodes have answered an attempt for these resources. */
  delete(resources: readonly string[]): void {
    if (this.#untilMs.size === 0) return;
    for (const resource of resources) this.#untilMs.delete(resource);
    this.#sweep();
  }

  /** The error of a call that gives up behind another one, which may only be waiting for the nodes to come back. */
  createRefusalBehind(predecessor: QueueEntry, entry: QueueEntry): RedlockError {
    const { resources } = entry.primitive;
    const isHolder = predecessor.lease !== undefined && predecessor.lease.status() !== "ended";
    const isCauseLocal = isHolder || entry.isTooHeavy;
    // If that call has a result, it shows why this one has waited. Otherwise any outage may explain its silence.
    const decidingResources = predecessor.createRefusal
      ? predecessor.primitive.resources
      : resources;
    const createRefusal = isCauseLocal ? undefined : this.#find(decidingResources);
    return createRefusal?.(resources) ?? entry.createLocalRefusal(predecessor);
  }

  /** The refusal of an outage that probably still affects one of these resources. */
  #find(resources: readonly string[]): CreateRefusal | undefined {
    const nowMs = this.#clock.monotonicMs();
    const isAffected = resources.some((resource) => nowMs < (this.#untilMs.get(resource) ?? 0));
    return isAffected ? this.#createRefusal : undefined;
  }

  /** Forgets past outages from time to time, because many resources are locked only once. */
  #sweep(): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#nextSweepMs) return;
    this.#nextSweepMs = nowMs + REMEMBERED_MS;
    for (const [resource, untilMs] of this.#untilMs) {
      if (untilMs <= nowMs) this.#untilMs.delete(resource);
    }
    if (this.#untilMs.size === 0) this.#createRefusal = undefined;
  }
}
