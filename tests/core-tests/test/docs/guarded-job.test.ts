import { type RedlockOptions, runScheduled, type UsingOptions } from "@redlatch/core";
import { describe, expect, it, vi } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { readSection } from "../procedures/manual.ts";

const PAGE = readSection("guides/scheduled-jobs.md", "With the restart guard");

const readNumber = (pattern: RegExp): number =>
  Number(pattern.exec(PAGE)![1]!.replace(/[_,]/g, ""));

async function createGuarded(nodes: number, maxTtlMs: number, more: RedlockOptions = {}) {
  const deployment = new Deployment(nodes);
  const startProcess = () => deployment.redlock({ restartGuard: { maxTtlMs }, ...more });
  await deployment.run(startProcess().trustNodes());
  const job = vi.fn();
  const start = (options: UsingOptions = {}) =>
    runScheduled(startProcess(), "backup", "1", options, job);
  const startOnThree = (options?: UsingOptions) =>
    deployment.run(Promise.all([start(options), start(options), start(options)]));
  return { deployment, job, start, startOnThree };
}

describe.each([
  { nodes: 1, maxTtlMs: 30_000, fencing: false },
  { nodes: 3, maxTtlMs: 30_000, fencing: false },
  { nodes: 3, maxTtlMs: 10_000, fencing: false },
  { nodes: 3, maxTtlMs: 10_000, fencing: true },
])("with %o", ({ nodes, maxTtlMs, fencing }) => {
  const outageWaitMs = fencing
    ? readNumber(/With `fencing`, pass at least ([\d,]+)/)
    : maxTtlMs + readNumber(/outageWaitMs: maxTtlMs \+ ([\d_]+)/);

  it("a scheduled job with the printed option runs once, hours after a restart", async () => {
    const { deployment, job, startOnThree } = await createGuarded(nodes, maxTtlMs, { fencing });
    for (const server of deployment.servers) server.restart();
    await deployment.clock.advance(12 * 3_600_000);
    await startOnThree({ outageWaitMs });
    expect(job).toHaveBeenCalledOnce();
  });

  it("a scheduled job with the printed option runs once if the servers restart when it is due", async () => {
    const { deployment, job, startOnThree } = await createGuarded(nodes, maxTtlMs, { fencing });
    for (const server of deployment.servers) {
      server.kill();
      deployment.clock.after(3_000, () => server.restart());
    }
    await startOnThree({ outageWaitMs });
    expect(job).toHaveBeenCalledOnce();
  });
});

it("control: without that option, a scheduled job that begins the quarantine throws", async () => {
  const { deployment, job, startOnThree } = await createGuarded(3, 30_000);
  for (const server of deployment.servers) server.restart();
  await expect(startOnThree()).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(job).not.toHaveBeenCalled();
});

it("a guarded job runs once within the stated difference of start times, however long Redis stalls during the run", async () => {
  const limits = readSection("guides/scheduled-jobs.md", "Runs that repeat");
  const lateMs = Number(/start a run within (\d+) minutes/.exec(limits)![1]) * 60_000 - 100;
  for (let stallMs = lateMs; stallMs < lateMs + 35_000; stallMs += 2_500) {
    const { deployment, job, start } = await createGuarded(1, 30_000);
    const server = deployment.servers[0]!;
    job.mockImplementation(() => {
      server.hang();
      deployment.clock.after(stallMs, () => server.resume());
    });
    const late = deployment.sleep(lateMs).then(() => start());
    await deployment.clock.runUntil(Promise.allSettled([start(), late]), 2 * lateMs);
    expect(job, `in a stall of ${stallMs} ms`).toHaveBeenCalledOnce();
  }
});

it("inspect begins the quarantine, so a rolling restart with it leaves no node that abstains", async () => {
  const { deployment } = await createGuarded(3, 30_000);
  const redlock = deployment.redlock({ restartGuard: { maxTtlMs: 30_000 } });
  for (const server of deployment.servers) {
    server.restart();
    await deployment.run(redlock.inspect("any"));
    await deployment.clock.advance(30_000);
  }
  const { nodes } = await deployment.run(redlock.inspect("any"));
  expect(nodes.map(({ state }) => state)).toEqual(["free", "free", "free"]);
});
