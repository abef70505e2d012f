import {
  type Attributes,
  type Context,
  type Counter,
  context,
  type Histogram,
  type MeterProvider,
  metrics,
  SpanStatusCode,
  trace,
} from "@opentelemetry/api";
import type { RedlockEvents, UnreachableReason } from "@redlatch/core";
import { VERSION } from "@redlatch/core/internal";
import { Ongoing } from "./ongoing.ts";

/** The scope of all metrics and spans. */
const SCOPE = "redlatch";

const REFUSALS = {
  RESOURCE_HELD: "held",
  QUORUM_UNREACHABLE: "unreachable",
  ABORTED: "aborted",
  CLOSED: "closed",
} as const;

/** How a call has ended, as attributes of its metric. Only the outcome `unreachable` has a reason. */
interface CallResult {
  readonly outcome: string;
  readonly reason?: UnreachableReason;
}

/** The default ones of the SDK are for milliseconds. */
const ACQUIRE_SECONDS = [
  0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30,
];
const HOLD_SECONDS = [0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10, 30, 60, 300, 900, 3_600];

/** Records the events of one Redlock. Calls are told apart by their `resources` object. */
export class LockRecorder {
  readonly #nameOf: ((resource: string) => string | undefined) | undefined;
  #provider: MeterProvider | undefined;
  #acquireDuration: Histogram | undefined;
  #holdDuration: Histogram | undefined;
  #notStored: Counter | undefined;
  readonly #waiting = new Ongoing<readonly string[]>();
  readonly #held = new Ongoing<readonly string[]>();
  readonly #failingNodes = new Ongoing<string>();
  /** The context of each holder. A timer or another call may be the one that notices a loss. */
  readonly #contexts = new WeakMap<readonly string[], Context>();

  constructor(nameOf: ((resource: string) => string | undefined) | undefined) {
    this.#nameOf = nameOf;
  }

  /** Creates the instruments if the provider is new. Those from before the start of the SDK never record anything. */
  followProvider(): this {
    if (this.#provider === metrics.getMeterProvider()) return this;
    this.#provider = metrics.getMeterProvider();
    const meter = this.#provider.getMeter(SCOPE, VERSION);
    this.#acquireDuration = meter.createHistogram("redlatch.acquire.duration", {
      description: "How long calls took to acquire a lock, or to end without one",
      unit: "s",
      advice: { explicitBucketBoundaries: ACQUIRE_SECONDS },
    });
    this.#holdDuration = meter.createHistogram("redlatch.hold.duration", {
      description: "How long locks were held",
      unit: "s",
      advice: { explicitBucketBoundaries: HOLD_SECONDS },
    });
    this.#notStored = meter.createCounter("redlatch.results.not_stored", {
      description: "Runs of once whose value was not stored",
      unit: "{result}",
    });
    const count = <Key>(
      ongoing: Ongoing<Key>,
      name: string,
      unit: string,
      description: string,
    ): void => ongoing.use(meter.createUpDownCounter(name, { unit, description }));
    count(this.#waiting, "redlatch.waiting", "{call}", "Calls that wait for a lock");
    count(this.#held, "redlatch.held", "{lock}", "Locks that this process holds");
    // A counter and not a gauge, because several Redlocks of a process may have the same node.
    count(
      this.#failingNodes,
      "redlatch.node.failing",
      "{node}",
      "Nodes that give no usable answer",
    );
    return this;
  }

  waiting(resources: readonly string[]): void {
    this.#waiting.begin(resources, this.#describe(resources));
  }

  acquired({ resources, waitedMs, attempts, isHit }: RedlockEvents["acquired"]): void {
    this.#recordCall(resources, { outcome: isHit ? "hit" : "acquired" }, waitedMs, {
      "redlatch.attempts": attempts,
    });
    this.#contexts.set(resources, context.active());
    this.#held.begin(resources, this.#describe(resources));
  }

  refused({ resources, code, reason, waitedMs, owner, isHit }: RedlockEvents["refused"]): void {
    const outcome = isHit ? "hit" : REFUSALS[code];
    const result = outcome === "unreachable" && reason ? { outcome, reason } : { outcome };
    this.#recordCall(resources, result, waitedMs, { "redlatch.owner": owner });
  }

  /** A lease has ended. Also called for leases that have ended before. */
  ended(resources: readonly string[], outcome: "released" | "lost" | "handed_over"): void {
    const hold = this.#held.end(resources);
    if (!hold) return;
    this.#holdDuration?.record(hold.seconds, { ...hold.attributes, outcome });
    if (outcome !== "lost") return;
    const attributes = {
      "error.type": "LEASE_LOST",
      "redlatch.resource": hold.attributes["resource"],
    };
    trace
      .getTracer(SCOPE, VERSION)
      .startSpan("redlatch.lost", { attributes }, this.#contexts.get(resources))
      .setStatus({ code: SpanStatusCode.ERROR })
      .end();
  }

  notStored(resources: readonly string[]): void {
    this.#notStored?.add(1, this.#describe(resources));
  }

  nodeFailed(node: string): void {
    this.#failingNodes.begin(node, { node });
  }

  nodeRecovered(node: string): void {
    this.#failingNodes.end(node);
  }

  /** Takes what goes on out of the counters. */
  stop(): void {
    for (const ongoing of [this.#waiting, this.#held, this.#failingNodes]) ongoing.endAll();
  }

  /** Records a call that has ended. The core emits its events in the caller's context, so the span finds its parent. */
  #recordCall(
    resources: readonly string[],
    result: CallResult,
    waitedMs: number,
    details: Attributes,
  ): void {
    this.#waiting.end(resources);
    const attributes = this.#describe(resources);
    this.#acquireDuration?.record(waitedMs / 1_000, { ...attributes, ...result });
    // Some tracers, such as Deno's, take a reading of `performance.now()` for a time since the epoch.
    const endMs = Date.now();
    const span = trace.getTracer(SCOPE, VERSION).startSpan("redlatch.acquire", {
      startTime: endMs - waitedMs,
      attributes: {
        "redlatch.outcome": result.outcome,
        "redlatch.reason": result.reason,
        "redlatch.resource": attributes["resource"],
        ...details,
      },
    });
    // A lock that somebody else holds is no error: jobs that run on one of several machines are skipped on the others.
    if (result.outcome === "unreachable")
      span
        .setStatus({ code: SpanStatusCode.ERROR })
        .setAttribute("error.type", "QUORUM_UNREACHABLE");
    span.end(endMs);
  }

  /** The names of the resources, if the user wants them to be recorded. */
  #describe(resources: readonly string[]): Attributes {
    const names = new Set(resources.map((resource) => this.#nameOf?.(resource)).filter(Boolean));
    return names.size > 0 ? { resource: [...names].join(",") } : {};
  }
}
