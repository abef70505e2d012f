import { expect, it } from "vitest";
import { simulateServerCheck } from "../../tools/server-check/simulate.ts";

const SEEDS = Number(process.env["REDLATCH_SERVER_CHECK_SEEDS"] ?? 150);

it("under random restarts, failovers, loading and late readings, a pause or a delay after a start is never missing and never too long, holders hear of a new server in time, and locks wait for their return", async () => {
  const violations: string[] = [];
  const pausedAfter = new Set<string>();
  const delayed = new Set<string>();
  const noticedAfter = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const result = await simulateServerCheck({ seed });
    const [first] = result.violations;
    if (first) violations.push(`seed ${seed}, ${first.invariant}: ${first.message}`);
    for (const { atMs, shard } of result.histories.flatMap(({ pauses }) => pauses)) {
      const run = result.runs.findLast((run) => run.shard === shard && run.reachableMs <= atMs);
      pausedAfter.add(`${run?.source}, ${run?.address ? "in" : "outside"} a Cluster`);
    }
    for (const exchange of result.histories.flatMap(({ exchanges }) => exchanges)) {
      const { run } = exchange.contact;
      if (exchange.missingAgeMs > 0) delayed.add(run.address ? "a Cluster" : "one server");
      if (exchange.hasMetNotice) noticedAfter.add(run.source);
    }
  }
  expect(violations).toEqual([]);
  // Each of the four sources of a server's data, in and outside a Cluster.
  expect(pausedAfter.size).toBe(8);
  expect(noticedAfter.size).toBe(4);
  expect(delayed).toEqual(new Set(["a Cluster", "one server"]));
});

it("a simulation of the server check depends only on its seed", async () => {
  const listPauses = async (seed: number) =>
    (await simulateServerCheck({ seed })).histories.flatMap(({ pauses }) => pauses);
  expect(await listPauses(3)).toEqual(await listPauses(3));
  expect(await listPauses(3)).not.toEqual(await listPauses(6));
});
