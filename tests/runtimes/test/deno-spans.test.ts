import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../src/run-program.ts";
import { deno } from "../src/runtimes.ts";

interface Span {
  readonly name: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
}

interface Export {
  readonly resourceSpans?: { readonly scopeSpans: { readonly spans: Span[] }[] }[];
}

/** Starts a server that collects the spans which it receives over OTLP. */
async function startCollector() {
  const spans: Span[] = [];
  const server = createServer(async (request, response) => {
    const { resourceSpans = [] }: Export = JSON.parse(await text(request));
    for (const { scopeSpans } of resourceSpans)
      spans.push(...scopeSpans.flatMap((scope) => scope.spans));
    response.end("{}");
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, spans };
}

const toMs = (nanoseconds: string): number => Number(nanoseconds) / 1e6;

it("under Deno's built-in OpenTelemetry, spans lie within their call, and that of an acquisition lasts as long as its wait", async () => {
  const { url, spans } = await startCollector();
  const env = {
    OTEL_DENO: "true",
    OTEL_EXPORTER_OTLP_PROTOCOL: "http/json",
    OTEL_EXPORTER_OTLP_ENDPOINT: url,
  };
  const { startMs, endMs, waitedMs } = JSON.parse(await runProgram({ ...deno, env }, "spans.mjs"));
  await expect
    .poll(() => spans.map(({ name }) => name))
    .toEqual(["redlatch.acquire", "redlatch.lost"]);
  // `Date.now()` drops fractions of a millisecond.
  for (const span of spans) {
    expect(toMs(span.startTimeUnixNano)).toBeGreaterThan(startMs - 5);
    expect(toMs(span.endTimeUnixNano)).toBeLessThan(endMs + 5);
  }
  const [{ startTimeUnixNano, endTimeUnixNano }] = spans as [Span];
  expect(waitedMs).toBeGreaterThan(250);
  expect(toMs(endTimeUnixNano) - toMs(startTimeUnixNano)).toBeCloseTo(waitedMs, 0);
});
