import { afterAll, beforeAll, expect, it } from "vitest";
import { times } from "../../../tools/workloads/loads.ts";
import { type Call, FAULT_NAMES, type History, KIND_NAMES, runTraffic } from "./traffic.ts";

/** How long a process must remember that an attempt has found an outage. */
const REMEMBERED_MS = 5_000;

/** That time, the timeout of the last attempt that fails, and a margin. */
const LONG_AFTER_MS = 7_000;

/** The longest pause, a timeout, and the time in which the waiting calls take turns. */
const RESUMES_WITHIN_MS = 8_000;

const overlap = (some: readonly string[], others: readonly string[]) =>
  some.some((resource) => others.includes(resource));

/** The calls that have ended in the outage, soon after an attempt of their process had found it, and met no holder. */
function findInformedCalls({ calls, findings, outage }: History): Call[] {
  return calls.filter(({ process, resources, startMs, endMs = 0 }) => {
    const isKnown = findings.some(
      (finding) =>
        finding.process === process &&
        overlap(finding.resources, resources) &&
        finding.atMs < endMs &&
        finding.atMs > endMs - REMEMBERED_MS,
    );
    const hasMetHolder = calls.some(
      ({ work, resources: held }) =>
        work && overlap(held, resources) && work.fromMs <= endMs && work.untilMs >= startMs,
    );
    return endMs < outage.untilMs && isKnown && !hasMetHolder;
  });
}

/** Defines a test for each fault and each of `count` seeds. Odd seeds use HTTP, and even ones use connections. */
export function testSeeds(first: number, count: number): void {
  // Thousands of errors are made and thrown away.
  const { stackTraceLimit } = Error;
  beforeAll(() => {
    Error.stackTraceLimit = 0;
  });
  afterAll(() => {
    Error.stackTraceLimit = stackTraceLimit;
  });
  const runs = FAULT_NAMES.flatMap((fault) => times(count, (at) => ({ fault, seed: first + at })));
  it.each(runs)(
    "calls get true errors while most servers $fault, and work resumes afterwards: seed $seed",
    async ({ fault, seed }) => {
      const history = await runTraffic(fault, seed);
      const { calls, outage } = history;

      const informed = findInformedCalls(history);
      expect(informed.length).toBeGreaterThan(20);
      const checkedKinds = new Set(informed.map(({ kind }) => kind));
      const unchecked = KIND_NAMES.filter((kind) => !checkedKinds.has(kind));
      expect.soft(unchecked, "kinds of call that the outage has not reached").toEqual([]);
      const blaming = informed.filter(({ outcome }) => outcome !== "QUORUM_UNREACHABLE");
      expect.soft(blaming, "calls that blame a holder, or skip their work").toEqual([]);

      const later = calls.filter(({ endMs = 0 }) => endMs > outage.untilMs + LONG_AFTER_MS);
      expect(later.length).toBeGreaterThan(20);
      const outdated = later.filter(({ outcome }) => outcome === "QUORUM_UNREACHABLE");
      expect.soft(outdated, "calls that report a past outage").toEqual([]);

      const waiting = calls.filter(
        ({ isPatient, startMs }) => isPatient && startMs < outage.untilMs,
      );
      expect(waiting.length).toBeGreaterThan(0);
      const slow = waiting.filter(
        ({ outcome, endMs = 0 }) =>
          outcome === "RESOURCE_HELD" || endMs > outage.untilMs + RESUMES_WITHIN_MS,
      );
      expect.soft(slow, `calls that sleep long after ${outage.untilMs} ms`).toEqual([]);
    },
  );
}
