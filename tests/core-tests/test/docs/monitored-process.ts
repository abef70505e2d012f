import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { metrics } from "@opentelemetry/api";
import type { MeterProvider } from "@opentelemetry/sdk-metrics";
import { once, Redlock } from "@redlatch/core";
import { editText, freePort, pollUntil } from "@redlatch/test-servers";
import { type MemoryNode, memoryNode, virtualClock } from "@redlatch/testing";
import { register } from "prom-client";
import { onTestFinished } from "vitest";
import { runBlock } from "./run-block.ts";

export const GUIDE = "docs/operations/monitoring.md";

/** The documented ways to get metrics. Only the second one has `_seconds` in the names of durations. */
export const METRIC_SOURCES = ["OpenTelemetry", "prom-client"] as const;
export type MetricSource = (typeof METRIC_SOURCES)[number];

/** The value of each series, such as `redlatch_held{resource="a"}`. */
export type Scrape = ReadonlyMap<string, string>;

/** A process on a virtual clock, whose calls the manual's code measures. */
export class MonitoredProcess {
  readonly clock = virtualClock();
  readonly nodes: readonly MemoryNode[] = ["a", "b", "c"].map((name) =>
    memoryNode({ name, clock: this.clock }),
  );
  readonly redlock = new Redlock(this.nodes, { clock: this.clock });
  /** Another process, which is not measured. */
  readonly #rival = new Redlock(this.nodes, { clock: this.clock });

  async lock(): Promise<void> {
    await this.clock.runUntil(this.redlock.using("job", () => {}));
  }

  async failToReachNodes(): Promise<void> {
    for (const node of this.nodes) node.kill();
    await this.lock().catch(() => {});
    for (const node of this.nodes) node.restart();
    await this.lock();
  }

  async loseLock(): Promise<void> {
    const lease = await this.clock.runUntil(this.redlock.acquire("job"));
    await this.clock.runUntil(this.#rival.forceRelease("job"));
    await this.clock.runUntil(lease.release());
  }

  async failToStoreResult(): Promise<void> {
    const call = once(this.redlock, "report", { keepMs: 10 }, () => new Map());
    await this.clock.runUntil(call.catch(() => {}));
  }

  /** Makes a call wait for the rival, and end with this outcome. */
  async wait(waitMs: number, outcome: "acquired" | "hit" | "held" | "aborted"): Promise<void> {
    if (outcome === "hit") return this.#waitForResult(waitMs);
    const lease = await this.clock.runUntil(this.#rival.acquire("job", { ttlMs: 30_000 }));
    const controller = new AbortController();
    if (outcome === "acquired") this.clock.after(waitMs, () => void lease.release());
    if (outcome === "aborted") this.clock.after(waitMs, () => controller.abort());
    const options = {
      waitMs: outcome === "held" ? waitMs : 30_000,
      signal: controller.signal,
    };
    await this.clock.runUntil(this.redlock.using("job", options, () => {}).catch(() => {}));
    await this.clock.runUntil(lease.release());
  }

  async #waitForResult(waitMs: number): Promise<void> {
    const key = `report:${this.clock.now}`;
    const options = { keepMs: 1_000, waitMs: 30_000 };
    const work = () => new Promise((resolve) => this.clock.after(waitMs, () => resolve(1)));
    const first = once(this.#rival, key, options, work);
    await this.clock.settle();
    await this.clock.runUntil(Promise.all([first, once(this.redlock, key, options, work)]));
  }
}

/** Measures a Redlock with the printed code until the test ends. Returns a function that reads its metrics. */
export async function measureAsPrinted(
  redlock: Redlock,
  source: MetricSource,
): Promise<() => Promise<Scrape>> {
  // In a new folder, a block runs again.
  const folder = fileURLToPath(new URL(`../../.cache/docs/${randomUUID()}`, import.meta.url));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const start = source === "OpenTelemetry" ? startOpenTelemetry : startPromClient;
  const read = await start(redlock, folder);
  return async () => {
    const samples = (await read()).matchAll(/^(\w+(?:\{.*\})?) (\S+)/gm);
    return new Map([...samples].map(([, series, value]) => [series!, value!]));
  };
}

type Measure = (redlock: Redlock) => void;

async function startOpenTelemetry(redlock: Redlock, folder: string) {
  const port = await freePort();
  await runBlock(GUIDE, "serve-metrics.ts", folder, (code) =>
    editText(code, [
      "PrometheusExporter()",
      `PrometheusExporter({ host: "127.0.0.1", port: ${port} })`,
    ]),
  );
  onTestFinished(async () => {
    await (metrics.getMeterProvider() as MeterProvider).shutdown();
    metrics.disable();
  });
  const { monitor } = await runBlock<{ monitor: Measure }>(GUIDE, "monitor.ts", folder);
  monitor(redlock);
  const read = async () => (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
  await pollUntil("the exporter listens", read);
  return read;
}

/** Not a static import, because the recipe takes its types from the built package `redlatch`. */
const PROM_CLIENT_RECIPE = new URL("../../../../apps/recipes/src/prom-client.ts", import.meta.url);

async function startPromClient(redlock: Redlock) {
  const { measure }: { measure: Measure } = await import(fileURLToPath(PROM_CLIENT_RECIPE));
  onTestFinished(() => register.clear());
  measure(redlock);
  return () => register.metrics();
}
