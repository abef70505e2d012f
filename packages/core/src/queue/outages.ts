import type { RedlockError } from "../base/errors.ts";
import type { Clock } from "../runtime/clock.ts";
import { type Outage, type OutageHistory, OutageWatch } from "./outage-history.ts";
import type { CreateRefusal, QueueEntry } from "./queue-entry.ts";

/** An outage counts for at least this long after an attempt has found it. */
const REMEMBERED_MS = 5_000;

/**
 * What the attempts for each resource have found out about outages. Most waiting calls never ask the nodes, and would
 * otherwise blame a holder. Resources are kept apart, because an outage may affect only one shard.
 *
 * It answers two questions. Does an outage still last? A queue cannot keep that, because it ends with its last call. And
 * how much of a call's wait did outages and pauses take? That is counted only while a call watches the resource.
 */
export class Outages {
  readonly #clock: Clock;
  readonly #histories = new Map<string, OutageHistory>();
  /** By resource: until when its outage counts, by the monotonic clock. */
  readonly #untilMs = new Map<string, number>();
  /** All resources share the latest refusal, because each keeps several kilobytes of its attempt in memory. */
  #createRefusal: CreateRefusal | undefined;
  #nextSweepMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Notes that an attempt for these resources has found an outage. Calls that give up in the queue then report it.
   *
   * @param nextResultMs - How long it can take until another attempt has a result.
   */
  noteOutage(
    resources: readonly string[],
    createRefusal: CreateRefusal,
    nextResultMs: number,
  ): void {
    this.#sweep();
    const untilMs = this.#clock.monotonicMs() + Math.max(REMEMBERED_MS, nextResultMs);
    for (const resource of resources)
      this.#untilMs.set(resource, Math.max(untilMs, this.#untilMs.get(resource) ?? 0));
    this.#createRefusal = createRefusal;
  }

  /** Notes that the nodes have granted or denied an attempt for these resources. */
  noteAnswer(resources: readonly string[]): void {
    this.stopCounting(resources);
    if (this.#untilMs.size === 0) return;
    for (const resource of resources) this.#untilMs.delete(resource);
    this.#sweep();
  }

  /** Begins to count for a call that has waited since `startMs`. The call must end the watch. */
  watch(resources: readonly string[], startMs: number): OutageWatch {
    return new OutageWatch(this.#histories, resources, startMs);
  }

  /** Counts the time of an outage or a pause for the calls that watch these resources. */
  count(resources: readonly string[], outage: Outage): void {
    for (const resource of resources) this.#histories.get(resource)?.add(outage);
  }

  /** Notes that an attempt for these resources has met no outage and no pause, even if the nodes have failed it. */
  stopCounting(resources: readonly string[]): void {
    if (this.#histories.size === 0) return;
    for (const resource of resources) {
      const history = this.#histories.get(resource);
      if (history?.span.reason) history.endSpan(this.#clock.monotonicMs());
    }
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
