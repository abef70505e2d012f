/**
 * When a section began and ended, by the machine's monotonic clock. It begins after the acquisition and ends before the
 * release.
 */
export type Span = readonly [startMs: number, endMs: number];

/** Counts the sections that began while another one was running, in any process. */
export function overlapsIn(spans: readonly Span[]): number {
  let overlaps = 0;
  let latestEndMs = -Infinity;
  for (const [startMs, endMs] of spans.toSorted(([a], [b]) => a - b)) {
    if (startMs < latestEndMs) overlaps++;
    latestEndMs = Math.max(latestEndMs, endMs);
  }
  return overlaps;
}
