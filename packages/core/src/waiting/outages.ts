import { roundTimeoutMs } from "../base/settings.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { CreateRefusal, QueueEntry } from "./queue-entry.ts";

/** An outage counts for this long after an attempt has found it, or for two timeouts if that is longer. */
const REMEMBERED_MS = 5_000;

interface Outage {
  /** The call whose attempt has found it. */
  readonly finder: QueueEntry;
  readonly createRefusal: CreateRefusal;
  /** By the monotonic clock. */
  readonly untilMs: number;
}

/**
 * The resources whose latest attempt has found an outage. A call that gives up in the queue has not asked the nodes, and
 * would otherwise blame a holder. A queue cannot keep this, because it ends with its last call.
 */
export class Outages {
  readonly #nodeGroup: NodeGroup;
  readonly #byResource = new Map<string, Outage>();
  #nextSweepMs = 0;

  constructor(nodeGroup: NodeGroup) {
    this.#nodeGroup = nodeGroup;
  }

  /** Notes that an attempt of this call has found an outage. */
  add(finder: QueueEntry, createRefusal: CreateRefusal): void {
    const { clock, nodes } = this.#nodeGroup;
    const rememberedMs = Math.max(REMEMBERED_MS, 2 * roundTimeoutMs(nodes, finder.settings));
    const outage = { finder, createRefusal, untilMs: clock.monotonicMs() + rememberedMs };
    for (const resource of finder.primitive.resources) this.#byResource.set(resource, outage);
    this.#sweep();
  }

  /** Notes that the nodes have answered an attempt for these resources. */
  delete(resources: readonly string[]): void {
    if (this.#byResource.size === 0) return;
    for (const resource of resources) this.#byResource.delete(resource);
    this.#sweep();
  }

  /** The refusal of an outage that probably still affects one of these resources. */
  find(resources: readonly string[]): CreateRefusal | undefined {
    const outages = resources.map((resource) => this.#byResource.get(resource));
    return outages.find((outage) => outage && this.#isCurrent(outage))?.createRefusal;
  }

  #isCurrent({ finder, createRefusal, untilMs }: Outage): boolean {
    // With a long `retryDelayMs`, the pause before the next attempt can outlast that time.
    const willAskAgain = finder.number !== undefined && finder.createRefusal === createRefusal;
    return willAskAgain || this.#nodeGroup.clock.monotonicMs() < untilMs;
  }

  /** Forgets past outages from time to time, because many resources are locked only once. */
  #sweep(): void {
    const nowMs = this.#nodeGroup.clock.monotonicMs();
    if (nowMs < this.#nextSweepMs) return;
    this.#nextSweepMs = nowMs + REMEMBERED_MS;
    for (const [resource, outage] of this.#byResource) {
      if (!this.#isCurrent(outage)) this.#byResource.delete(resource);
    }
  }
}
