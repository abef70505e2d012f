import { context, metrics, trace } from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import {
  AggregationTemporality,
  type HistogramMetricData,
  InMemoryMetricExporter,
  MeterProvider,
  PeriodicExportingMetricReader,
} from "@opentelemetry/sdk-metrics";
import {
  InMemorySpanExporter,
  type ReadableSpan,
  SimpleSpanProcessor,
  TracerProvider,
} from "@opentelemetry/sdk-trace";

/** What the SDK of OpenTelemetry exports, kept in memory. */
export class Telemetry {
  readonly #metrics = new InMemoryMetricExporter(AggregationTemporality.CUMULATIVE);
  readonly #spans = new InMemorySpanExporter();
  readonly #meterProvider = new MeterProvider({
    readers: [new PeriodicExportingMetricReader({ exporter: this.#metrics })],
  });
  readonly tracerProvider = new TracerProvider({
    spanProcessors: [new SimpleSpanProcessor({ exporter: this.#spans })],
  });

  /** Registers the SDK, as programs do when they start. */
  start(): void {
    context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
    metrics.setGlobalMeterProvider(this.#meterProvider);
    trace.setGlobalTracerProvider(this.tracerProvider);
  }

  async stop(): Promise<void> {
    await this.#meterProvider.shutdown();
    await this.tracerProvider.shutdown();
    for (const api of [context, metrics, trace]) api.disable();
  }

  spans(): readonly ReadableSpan[] {
    return this.#spans.getFinishedSpans();
  }

  /** The values of a metric: `{ "outcome=held": 2 }`. Of a histogram, how many measurements there are. */
  async values(name: string): Promise<Record<string, number>> {
    const points = await this.#points(name);
    return Object.fromEntries(
      points.map(({ attributes, value }) => [
        Object.entries(attributes)
          .map((attribute) => attribute.join("="))
          .sort()
          .join(" "),
        typeof value === "number" ? value : value.count,
      ]),
    );
  }

  /** The sum of all measurements of a histogram. */
  async sum(name: string): Promise<number> {
    const points = (await this.#points(name)) as HistogramMetricData["dataPoints"];
    return points.reduce((sum, { value }) => sum + (value.sum ?? 0), 0);
  }

  async #points(name: string) {
    this.#metrics.reset();
    await this.#meterProvider.forceFlush();
    const all = this.#metrics
      .getMetrics()
      .flatMap(({ scopeMetrics }) => scopeMetrics)
      .flatMap(({ metrics }) => metrics);
    return all.find(({ descriptor }) => descriptor.name === name)?.dataPoints ?? [];
  }
}
