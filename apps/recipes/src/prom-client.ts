import { Counter, Gauge, Histogram } from "prom-client";
import type { Redlock } from "redlatch";

const outcomes = {
  RESOURCE_HELD: "held",
  QUORUM_UNREACHABLE: "unreachable",
  ABORTED: "aborted",
  CLOSED: "closed",
};

/**
 * Records the same metrics as `redlatch/opentelemetry`, except for the `resource` label. Call it once in a process,
 * because prom-client refuses a second metric with the same name.
 */
export function measure(redlock: Redlock): void {
  const acquireDuration = new Histogram({
    name: "redlatch_acquire_duration_seconds",
    help: "How long calls took to get a lock, or to end without one",
    labelNames: ["outcome", "reason"],
  });
  const holdDuration = new Histogram({
    name: "redlatch_hold_duration_seconds",
    help: "How long locks were held",
    labelNames: ["outcome"],
    buckets: [0.01, 0.1, 1, 10, 60, 600, 3_600],
  });
  const notStored = new Counter({
    name: "redlatch_results_not_stored_total",
    help: "Runs of once whose value was not stored",
  });
  const failing = new Gauge({
    name: "redlatch_node_failing",
    help: "1 while a Redis server gives no usable answer",
    labelNames: ["node"],
  });

  // All events of a call have the same `resources` object.
  const waiting = new Set<readonly string[]>();
  const held = new Map<readonly string[], (labels: { outcome: string }) => number>();
  const end = (resources: readonly string[], outcome: string) => {
    held.get(resources)?.({ outcome });
    held.delete(resources);
  };
  new Gauge({
    name: "redlatch_waiting",
    help: "Calls that wait now",
    collect() {
      this.set(waiting.size);
    },
  });
  new Gauge({
    name: "redlatch_held",
    help: "Locks that are held now",
    collect() {
      this.set(held.size);
    },
  });

  redlock.on("waiting", ({ resources }) => waiting.add(resources));
  redlock.on("acquired", ({ resources, waitedMs, isHit }) => {
    waiting.delete(resources);
    acquireDuration.observe({ outcome: isHit ? "hit" : "acquired" }, waitedMs / 1_000);
    held.set(resources, holdDuration.startTimer());
  });
  redlock.on("refused", ({ resources, waitedMs, code, reason, isHit }) => {
    waiting.delete(resources);
    const outcome = isHit ? "hit" : outcomes[code];
    acquireDuration.observe(reason ? { outcome, reason } : { outcome }, waitedMs / 1_000);
  });
  redlock.on("released", ({ resources, outcome }) =>
    end(resources, outcome === "expired" ? "lost" : "released"),
  );
  redlock.on("lost", ({ resources }) => end(resources, "lost"));
  redlock.on("handedOver", ({ resources }) => end(resources, "handed_over"));
  redlock.on("notStored", () => notStored.inc());
  redlock.on("nodeFailed", ({ node }) => failing.set({ node }, 1));
  redlock.on("nodeRecovered", ({ node }) => failing.set({ node }, 0));
}
