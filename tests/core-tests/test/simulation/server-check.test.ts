import { expect, it } from "vitest";
import { simulateServerCheck } from "../../tools/server-check/simulate.ts";

const SEEDS = Number(process.env["REDLATCH_SERVER_CHECK_SEEDS"] ?? 150);

it("under random restarts, failovers, loading and late readings, a pause or a delay after a start is never missing and never too long, and holders hear of a new server in time", async () => {
  const violations: string[] = [];
  const pausedAfter = new Set<string>();
  const delayed = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const result = await simulateServerCheck({ seed });
    const [first] = result.violations;
    if (first) violations.push(`seed ${seed}, ${first.invariant}: ${first.message}`);
    for (const { atMs, shard } of result.histories.flatMap(({ pauses }) => pauses)) {
      const run = result.runs.findLast((run) => run.shard === shard && run.reachableMs <= atMs);
      pausedAfter.add(`${run?.source}, ${run?.address ? "in" : "outside"} a Cluster`);
    }
    for (const { missingAgeMs, contact } of result.histories.flatMap(({ exchanges }) => exchanges))
      if (missingAgeMs > 0) delayed.add(contact.run.address ? "a Cluster" : "one server");
  }
  expect(violations).toEqual([]);
  // Each of the four sources of a server's data, in and outside a Cluster.
  expect(pausedAfter.size).toBe(8);
  expect(delayed).toEqual(new Set(["a Cluster", "one server"]));
});

it("a simulation of the server check depends only on its seed", async () => {
  const listPauses = async (seed: number) =>
    (await simulateServerCheck({ seed })).histories.flatMap(({ pauses }) => pauses);
  expect(await listPauses(3)).toEqual(await listPauses(3));
  expect(await listPauses(3)).not.toEqual(await listPauses(6));
});
