import { pathToFileURL } from "node:url";
import * as current from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { useBuilds } from "./build.ts";
import { bothOrders, type Version, withNewest } from "./releases.ts";

type Core = typeof current;
type Work = () => Promise<void>;

const HOLD_MS = 20;
const LOAD = 0.7;
const PROCESSES = 8;
const CALLS = 150;
/** A third of the time for which calls arrive, so that a version that starves times out. */
const WAIT_MS = 1_500;

const builds = useBuilds();

const load = async (version: Version): Promise<Core> =>
  version === "current" ? current : import(pathToFileURL(builds.program(version, "core")).href);

const KINDS: Record<string, (core: Core, redlock: current.Redlock, work: Work) => Promise<void>> = {
  "a lock": (_, redlock, work) => redlock.using("invoice", work),
  "a lock with a hash tag": (_, redlock, work) => redlock.using("{shop}:invoice", work),
  "a semaphore": (core, redlock, work) => new core.Semaphore(redlock, "api", 1).using(work),
};

// The release added-semaphores has no line, added-once has other names for some lines, and moved-tombstones leaves no
// gap between its tickets.
const LINE_RELEASES = withNewest("added-semaphores", "added-once", "moved-tombstones");

describe.each(LINE_RELEASES)("beside %s", (release) => {
  it.each(Object.entries(KINDS))(
    "no call of either version times out for %s at 70 percent load",
    async (_, using) => {
      const earlier = await load(release);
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

describe.each(withNewest("moved-tombstones"))("beside %s", (release) => {
  // Versions that name a line differently stand in two lines, and the pollers of one of them starve.
  it.each(["", "app:", "{app}:"])(
    "lines and channels keep their names with the client's prefix %j",
    async (keyPrefix) => {
      const collectNames = async (core: Core): Promise<string[]> => {
        const deployment = new Deployment(1);
        const names = new Set<string>();
        const record = (node: current.RedisNode): current.RedisNode => ({
          ...node,
          keyPrefix,
          send(command, options) {
            for (const word of command.slice(2)) if (word.includes("lock:")) names.add(word);
            return node.send(command, options);
          },
          subscribe(channel, listener) {
            names.add(`SUBSCRIBE ${channel.replace(/:[\da-f]{12}$/, ":<process>")}`);
            return deployment.servers[0]!.subscribe(channel, listener);
          },
        });
        for (const using of Object.values(KINDS)) {
          const call = () =>
            using(core, deployment.redlock({}, record, core.Redlock), () => deployment.sleep(200));
          await deployment.run(Promise.all([call(), call(), call()]));
        }
        return [...names].sort();
      };
      const names = await collectNames(current);
      expect(names.filter((name) => name.endsWith(":<process>"))).toHaveLength(3);
      expect(names).toEqual(await collectNames(await load(release)));
    },
  );

  it.each(Object.entries(KINDS))(
    "pollers of both versions get %s in the order in which they came",
    async (_, using) => {
      const versions = [await load(release), current];
      const deployment = new Deployment(1);
      const order: number[] = [];
      const calls = Array.from({ length: PROCESSES }, async (_, index) => {
        const core = versions[index % 2]!;
        await deployment.sleep(20 * index);
        await using(core, deployment.redlock({}, undefined, core.Redlock), () => {
          order.push(index);
          return deployment.sleep(500);
        });
      });
      await deployment.run(Promise.all(calls));
      expect(order).toEqual([...calls.keys()]);
    },
  );
});

it.each(bothOrders(withNewest("moved-tombstones")))(
  "a heavy waiter of %s is not overtaken by a light one of %s, although permits are free",
  async (first, second) => {
    const [heavy, light] = [await load(first), await load(second)];
    const deployment = new Deployment(1);
    const order: number[] = [];
    const callers = [
      [light, 1],
      [heavy, 4],
      [light, 1],
    ] as const;
    const calls = callers.map(async ([core, weight], index) => {
      const redlock = deployment.redlock({}, undefined, core.Redlock);
      await deployment.sleep(100 * index);
      await new core.Semaphore(redlock, "api", 4).using({ weight }, () => {
        order.push(index);
        return deployment.sleep(500);
      });
    });
    await deployment.run(Promise.all(calls));
    expect(order).toEqual([0, 1, 2]);
  },
);
