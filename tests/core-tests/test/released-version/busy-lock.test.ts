import { pathToFileURL } from "node:url";
import * as current from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { useBuilds } from "./build.ts";
import { releasesSince } from "./releases.ts";

type Core = typeof current;
type Work = () => Promise<void>;

const HOLD_MS = 20;
const LOAD = 0.7;
const PROCESSES = 8;
const CALLS = 150;
/** A third of the time for which calls arrive, so that a version that starves times out. */
const WAIT_MS = 1_500;

const builds = useBuilds();

const KINDS: Record<string, (core: Core, redlock: current.Redlock, work: Work) => Promise<void>> = {
  "a lock": (_, redlock, work) => redlock.using("invoice", work),
  "a lock with a hash tag": (_, redlock, work) => redlock.using("{shop}:invoice", work),
  "a semaphore": (core, redlock, work) => new core.Semaphore(redlock, "api", 1).using(work),
};

describe.each(releasesSince("224e1bb"))("beside %s", (release) => {
  it.each(Object.entries(KINDS))(
    "no call of either version times out for %s at 70 percent load",
    async (_, using) => {
      const earlier: Core = await import(pathToFileURL(builds.program(release, "core")).href);
      const deployment = new Deployment(1);
      const processes = Array.from({ length: PROCESSES }, (_, index) => {
        const [version, core] = index % 2 === 0 ? [release, earlier] : ["current", current];
        const subscribe = (node: current.RedisNode) => deployment.subscribing(node);
        const redlock = deployment.redlock({ waitMs: WAIT_MS }, subscribe, core.Redlock);
        return { version, core, redlock };
      });
      const failures: string[] = [];
      let arrivalMs = 0;
      const calls = Array.from({ length: CALLS }, async (_, call) => {
        const { version, core, redlock } = processes[call % PROCESSES]!;
        // An ideal queue needs a hold and two round trips for each call.
        arrivalMs += deployment.nextArrivalMs((HOLD_MS + 2) / LOAD);
        await deployment.sleep(arrivalMs);
        await using(core, redlock, () => deployment.sleep(deployment.vary(HOLD_MS))).catch(
          (error) => failures.push(`${version}: ${error}`),
        );
      });
      await deployment.run(Promise.all(calls));
      expect(failures).toEqual([]);
    },
  );
});
