import { pathToFileURL } from "node:url";
import { type Redlock, runScheduled } from "@redlatch/core";
import { describe, expect, it, vi } from "vitest";
import { runBlock } from "../docs/run-block.ts";
import { Deployment } from "../memory/deployment.ts";
import type { Copy } from "../memory/every-kind.ts";
import { useBuilds } from "./build.ts";
import { withNewest } from "./releases.ts";

type Job = () => Promise<void>;

const builds = useBuilds();
const DUE = new Date("2027-01-01T03:00:00Z");

const { runCleanup } = await runBlock<{
  runCleanup(redlock: Redlock, date: Date, job: Job): Promise<unknown>;
}>("docs/operations/upgrading.md", "moving-job.ts");

/** What the manual printed before there was `runScheduled`. */
const runOldRecipe = (redlock: Redlock, job: Job) =>
  redlock.tryUsing("cleanup", { minHoldMs: 30_000, ttlMs: 30_000, outageWaitMs: 8_000 }, job);

describe.each(withNewest("added-outage-wait"))("scheduled jobs beside %s", (release) => {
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
    return { deployment, oldRedlock, startOld, startNew, startMoving, countRuns };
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

  it("runScheduled works on a Redlock of that version", async () => {
    const { oldRedlock, startNew, countRuns } = await deploy();
    const startShared = (job: Job) => runScheduled(oldRedlock, "cleanup", DUE, job);
    expect(await countRuns([startShared, startNew, startShared], async () => {})).toBe(1);
  });
});
