import { setTimeout as sleep } from "node:timers/promises";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, startCluster } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { iovalkey } from "../../../../../packages/ioredis/test/iovalkey.ts";
import { majors } from "../../../../../packages/ioredis/test/majors.ts";
import { countCalls, cutReplicas } from "../../adapters/masters.ts";
import { startMasters, startWithReplica } from "./clusters.ts";
import { expectKeyBack, hold, LONG_TTL_MS, untilKeyIsOn } from "./holder.ts";
import { lockOver, stopAfter, untilMaster, useLock } from "./setup.ts";

// No extension is due during these tests. Of two masters, the first has the slots of the tags `b` and `c`, and the second
// has that of `a`. Of three, each has one of them.

const drivers = [...majors, { driver: "iovalkey", ...iovalkey }];

describe.concurrent.each(drivers)("a Cluster of $driver", ({ driver, Cluster }) => {
  function open(context: TestContext, servers: readonly RealServer[]) {
    const client = new Cluster([...servers], { slotsRefreshTimeout: 20_000 });
    context.onTestFinished(() => client.disconnect());
    return lockOver(context, [ioredisNode(client)]);
  }

  it.for([1, 2])(
    "with %i masters, a holder learns of a restart from its lost connection, and keeps a waiting process out",
    async (count, context) => {
      const { servers } = await stopAfter(context, startCluster(count));
      const server = servers[0]!;
      const rival = open(context, servers);
      await useLock(rival, "{b}earlier");
      const work = await hold(context, open(context, servers), "{b}");
      let isGranted = false;
      const granting = rival.using("{b}", { ttlMs: 6_000, waitMs: 60_000 }, () => {
        isGranted = true;
      });
      await server.restart();
      await untilKeyIsOn(server, work.held);
      context.expect(isGranted).toBe(false);
      await work.finish();
      await granting;
    },
  );

  it("a master that stays down does not keep a holder from another one that has restarted", async (context) => {
    const args = ["--cluster-require-full-coverage", "no", "--cluster-node-timeout", "60000"];
    const { servers } = await stopAfter(context, startCluster(3, { args }));
    const [restarted, dead] = servers as [RealServer, RealServer];
    const redlock = open(context, servers);
    const work = await hold(context, redlock, "{b}");
    await hold(context, redlock, "{c}");
    await dead.kill();
    await restarted.restart();
    await untilKeyIsOn(restarted, work.held);
  });

  it("after a failover, a holder finds the new master by itself, and puts back the key that it had missed", async (context) => {
    const { masters, replica } = await startWithReplica(context);
    await cutReplicas(masters[0]);
    const work = await hold(context, open(context, masters), "{b}");
    await masters[0].kill();
    await replica.command("CLUSTER", "FAILOVER", "TAKEOVER");
    await untilMaster(replica);
    await untilKeyIsOn(replica, work.held);
    await expectKeyBack(context, replica, work.held);
  });

  it("a lost master costs a few probes a second however many locks it had, and none without holders", async (context) => {
    const [lost, other] = await startMasters(context);
    const redlock = open(context, [other]);
    await useLock(open(context, [other]), "{b}idle");
    const options = { ttlMs: LONG_TTL_MS, onLost: "return" } as const;
    await Promise.all(Array.from({ length: 200 }, (_, at) => redlock.acquire(`{b}${at}`, options)));
    const countProbes = async () => {
      // iovalkey sends the probes to the lost master, so the other one sees only the refreshes that they cause.
      if (driver === "iovalkey") return countCalls(other, "cluster\\|slots");
      const stats = String(await other.command("INFO", "commandstats"));
      const rejected = Number(/cmdstat_pttl:.*rejected_calls=(\d+)/.exec(stats)?.[1] ?? 0);
      return rejected + (await countCalls(other, "pttl"));
    };
    const before = await countProbes();
    const startMs = performance.now();
    await lost.kill();
    await context.expect.poll(countProbes).toBeGreaterThan(before + 2);
    await sleep(1_000);
    const probes = (await countProbes()) - before;
    context.expect(probes).toBeLessThanOrEqual((performance.now() - startMs) / 250 + 1);
  });
});
