import { pathToFileURL } from "node:url";
import { type Redlock, runScheduled } from "@redlatch/core";
import { describe, expect, it, vi } from "vitest";
import { runBlock } from "../docs/run-block.ts";
import { Deployment } from "../memory/deployment.ts";
import type { Copy } from "../memory/every-kind.ts";
import { useBuilds } from "./build.ts";
import { bothOrders, type Version, withNewest } from "./releases.ts";

type Job = () => Promise<void>;

const builds = useBuilds();
const DUE = new Date("2027-01-01T03:00:00Z");

const { runCleanup } = await runBlock<{
  runCleanup(redlock: Redlock, date: Date, job: Job): Promise<unknown>;
}>("CHANGELOG.md", "moving-job.ts");

/** A job under a plain lock, as the upgrade step that leads to `runScheduled` describes it. */
const runOldRecipe = (redlock: Redlock, job: Job) =>
  redlock.tryUsing("cleanup", { minHoldMs: 30_000, ttlMs: 30_000, outageWaitMs: 8_000 }, job);

describe.each(withNewest("0.9.0"))("scheduled jobs beside %s", (release) => {
  async function deploy() {
    const old: Copy = await import(pathToFileURL(builds.program(release, "copy")).href);
    const deployment = new Deployment(3);
    const oldRedlock = deployment.redlock({}, undefined, old.Redlock);
    const startOld = (job: Job) => runOldRecipe(oldRedlock, job);
    const startNew = (job: Job) => runScheduled(deployment.redlock(), "cleanup", DUE, job);
    const startMoving = (job: Job) => runCleanup(deployment.redlock(), DUE, job);

    /** The second machine starts ten seconds after the first. */
    async function countRuns(machines: ((job: Job) => Promise<unknown>)[], work: Job) {
      const job = vi.fn(work);
      const calls = machines.map((start, index) =>
        deployment.sleep(index * 10_000).then(() => start(job)),
      );
      await deployment.run(Promise.allSettled(calls));
      return job.mock.calls.length;
    }
    return { deployment, startOld, startNew, startMoving, countRuns };
  }

  it.each(["old", "new"])(
    "a long run keeps the other version out if the %s one is first",
    async (first) => {
      const { deployment, startOld, startNew, countRuns } = await deploy();
      const machines = first === "old" ? [startOld, startNew] : [startNew, startOld];
      expect(await countRuns(machines, () => deployment.sleep(40_000))).toBe(1);
    },
  );

  it.each(["old", "new"])(
    "with the upgrade's example, a short run happens once if the %s version is first",
    async (first) => {
      for (const work of [async () => {}, () => Promise.reject(new Error("disk full"))]) {
        const { startOld, startMoving, countRuns } = await deploy();
        const machines = first === "old" ? [startOld, startMoving] : [startMoving, startOld];
        expect(await countRuns(machines, work)).toBe(1);
      }
    },
  );

  it("control: without that example, an old machine repeats a short run", async () => {
    const { startOld, startNew, countRuns } = await deploy();
    expect(await countRuns([startNew, startOld], async () => {})).toBe(2);
  });
});

describe.each(bothOrders(withNewest("0.9.0")))("runScheduled of %s, then of %s", (...versions) => {
  async function deploy() {
    const deployment = new Deployment(3);
    async function createMachine(version: Version) {
      const copy: Copy = await import(pathToFileURL(builds.program(version, "copy")).href);
      const redlock = deployment.redlock({}, undefined, copy.Redlock);
      return (run: Date | string, job: Job = async () => {}) =>
        copy.runScheduled(redlock, "cleanup", run, job);
    }
    const [first, second] = await Promise.all(versions.map(createMachine));
    return { deployment, first: first!, second: second! };
  }

  it.each([
    ["a Date", DUE],
    ["a string", "2027-W01"],
  ])("both versions give %s the same ID", async (_, run) => {
    const { deployment, first, second } = await deploy();
    expect(await deployment.run(first(run))).toMatchObject({ ran: true });
    await deployment.clock.advance(55 * 60_000);
    expect(await deployment.run(second(run))).toEqual({ ran: false, reason: "duplicate" });
    expect(await deployment.run(second("next"))).toMatchObject({ ran: true });
  });

  it("a run of the second version does not overlap with one of the first", async () => {
    const { deployment, first, second } = await deploy();
    const long = first("1", () => deployment.sleep(90_000));
    const next = deployment.sleep(60_000).then(() => second("2"));
    expect(await deployment.run(Promise.all([long, next]))).toMatchObject([
      { ran: true },
      { ran: false, reason: "overlap" },
    ]);
  });
});

describe.each(bothOrders(withNewest("0.9.0")))("with a guard, %s and then %s", (...versions) => {
  it("a machine that waits for a stalled Redis does not repeat the run of the other version", async () => {
    const [first, second]: Copy[] = await Promise.all(
      versions.map((version) => import(pathToFileURL(builds.program(version, "copy")).href)),
    );
    const guard = { restartGuard: { maxTtlMs: 30_000 } };
    for (const stallMs of [0, 15_000, 31_000, 45_000]) {
      const deployment = new Deployment(1);
      const server = deployment.servers[0]!;
      const job = vi.fn();
      const start = ({ Redlock, runScheduled }: Copy) =>
        runScheduled(deployment.redlock(guard, undefined, Redlock), "cleanup", DUE, job);
      await deployment.run(deployment.redlock(guard).trustNodes());
      await deployment.run(start(first!));
      server.hang();
      deployment.clock.after(stallMs, () => server.resume());
      await deployment.run(Promise.allSettled([start(second!)]));
      expect(job, `in a stall of ${stallMs} ms`).toHaveBeenCalledOnce();
    }
  });
});
