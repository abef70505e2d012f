import { QuorumUnreachableError, type RedisNode, Redlock, runScheduled } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { Deployment } from "../deployment.ts";

const HOUR_MS = 3_600_000;

/**
 * Starts the jobs together. Each blocks the process for its time. Resolves with their results or error codes. A job
 * that blocks past its own lock has run, and ends with LEASE_LOST.
 */
async function runTogether({ clock }: Deployment, redlock: Redlock, blockTimes: number[]) {
  const calls = blockTimes.map((blockMs, index) =>
    runScheduled(redlock, `job:${index}`, "1", () => clock.freeze(blockMs)).then(
      (result) => (result.ran ? "ran" : result.reason),
      (error) => error.code,
    ),
  );
  return await clock.runUntil(Promise.all(calls), HOUR_MS);
}

it.each([1, 3])(
  "on %d nodes, a job runs after nine others have blocked the process past its lock and its outageWaitMs",
  async (nodes) => {
    const deployment = new Deployment(nodes);
    const blockTimes = [...Array(9).fill(61_000), 0];
    const results = await runTogether(deployment, deployment.redlock(), blockTimes);
    expect(results).toEqual([...Array(9).fill("LEASE_LOST"), "ran"]);
  },
);

it("a job runs if its grant arrives together with the grant of a job that blocks the process", async () => {
  const deployment = new Deployment(1);
  const redlock = new Redlock(deployment.servers, { clock: deployment.clock });
  const results = await runTogether(deployment, redlock, [40_000, 40_000, 0]);
  expect(results).toEqual(["LEASE_LOST", "LEASE_LOST", "ran"]);
});

it("a job whose lock is used up ten times throws", async () => {
  const deployment = new Deployment(1);
  const redlock = new Redlock(deployment.servers, { clock: deployment.clock });
  const results = await runTogether(deployment, redlock, Array(11).fill(61_000));
  expect(results).toEqual([...Array(10).fill("LEASE_LOST"), "QUORUM_UNREACHABLE"]);
});

it("a retry that overtakes the release of its earlier try throws, and reports no overlap", async () => {
  const heard = new Set<string>();
  const deployment = new Deployment(1);
  const server = deployment.servers[0]!;
  const travel = () => deployment.sleep(deployment.vary(3));
  const pool: RedisNode = {
    name: "pool",
    send: (command) => travel().then(() => server.send(command).finally(travel)),
  };
  for (let round = 0; round < 100; round++) {
    const redlock = new Redlock([pool], { clock: deployment.clock, keyPrefix: `${round}:` });
    for (const result of await runTogether(deployment, redlock, [61_000, 0])) heard.add(result);
  }
  expect([...heard].sort()).toEqual(["LEASE_LOST", "QUORUM_UNREACHABLE", "ran"]);
});

it.each([2, 3, 4])(
  "on %d nodes, an outage at the job's lock is waited for only once",
  async (nodes) => {
    const deployment = new Deployment(nodes);
    const redlock = deployment.redlock();
    // With an even number of nodes, exactly half of them still grant the lock.
    redlock.on("released", () => {
      for (const server of deployment.servers.slice(Math.floor(nodes / 2))) server.kill();
    });
    const startMs = deployment.clock.now;
    expect(await runTogether(deployment, redlock, [0])).toEqual(["QUORUM_UNREACHABLE"]);
    expect(deployment.clock.now - startMs).toBeLessThan(65_000);
  },
);

it("work that throws the error of a used-up lock does not run again", async () => {
  const deployment = new Deployment(1);
  const error = new QuorumUnreachableError(["job"], [{ node: "a", outcome: "granted" }], 1);
  const work = vi.fn(() => Promise.reject(error));
  const failing = runScheduled(deployment.redlock(), "job", "1", work);
  await expect(deployment.run(failing)).rejects.toBe(error);
  expect(work).toHaveBeenCalledOnce();
});

it("work that has begun keeps its lock if another job blocks the process for 15 s", async () => {
  for (let beginMs = 0; beginMs < 20_000; beginMs += 1_990) {
    const deployment = new Deployment(1);
    const running = runScheduled(deployment.redlock(), "job", "1", async ({ signal }) => {
      deployment.clock.after(beginMs, () => deployment.clock.freeze(15_000));
      await deployment.sleep(90_000);
      return signal.aborted;
    });
    expect(await deployment.run(running)).toEqual({ ran: true, value: false });
  }
});
