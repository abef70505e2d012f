import { setTimeout as sleep } from "node:timers/promises";
import { startCluster } from "@redlatch/test-servers";
import { describe, it } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { cutReplicas } from "../../adapters/masters.ts";
import { drivers, startMasters, startWithReplica, untilReplaced } from "./clusters.ts";
import {
  EXTENDED_TTL_MS,
  expectKeyBack,
  expectLoss,
  expectReleaseAfterLoss,
  hold,
  readKey,
  untilKeyIsOn,
  untilRenewed,
} from "./holder.ts";
import { startMonitor } from "./monitor.ts";
import {
  connectClient,
  HOLDERS_FIRST_MS,
  stopAfter,
  untilMaster,
  useLock,
  waitForLock,
} from "./setup.ts";

// Of two masters, the first has the slots of the tags `b` and `c`, and the second has that of `a`.

/** For how long a master answers CLUSTERDOWN after its start. */
const CLUSTER_START_MS = 2_000;
/** The first extension of this lease comes after that. */
const CLUSTER_TTL = { ttlMs: 12_000 };

describe.concurrent("a restart without data", () => {
  it.for(kindsWith("cluster"))(
    "in $kind, a holder learns of a restart before its lease expires, and puts its key back",
    async ({ open }, context) => {
      const { servers } = await stopAfter(context, startCluster(1));
      const server = servers[0]!;
      const redlock = await connectClient(context, open(directly(server)));
      const work = await hold(context, redlock, "a", CLUSTER_TTL);
      const { deadline } = work.held;
      await server.restart();
      await untilKeyIsOn(server, work.held);
      context.expect(Date.now()).toBeLessThan(deadline);
      await expectKeyBack(context, server, work.held);
      await expectReleaseAfterLoss(context, server, work);
    },
  );
});

describe.concurrent.each(drivers)("a Cluster over $driver", ({ open }) => {
  it("when a Cluster finds a restart, it asks about all leases on that master, and about no others", async (context) => {
    const [restarted, other] = await startMasters(context);
    const redlock = await open(context, [restarted, other]);
    const elsewhere = await hold(context, redlock, "{a}long");
    const long = await hold(context, redlock, "{b}long");
    const extended = await hold(context, redlock, "{c}extended", CLUSTER_TTL);
    const monitor = await startMonitor(context, other);
    await restarted.restart();
    await untilKeyIsOn(restarted, extended.held);
    await expectKeyBack(context, restarted, long.held);
    await sleep(500);
    context.expect((await monitor.take()).filter((line) => line.includes("{a}long"))).toEqual([]);
    context.expect(await elsewhere.finish()).toBeUndefined();
  });

  it("in a Cluster, running work gets its key back after an outage that has outlasted its lease", async (context) => {
    const masters = await startMasters(context);
    const [server] = masters;
    const redlock = await open(context, masters);
    const work = await hold(context, redlock, "{b}", { ttlMs: EXTENDED_TTL_MS });
    await server.kill();
    await expectLoss(context, work.held);
    await server.restart();
    await untilKeyIsOn(server, work.held);
    await expectKeyBack(context, server, work.held);
    await untilRenewed(server, work.held);
    await expectReleaseAfterLoss(context, server, work);
  });

  it("after a restart in a Cluster, the time for holders begins when the master accepts keys", async (context) => {
    const masters = await startMasters(context);
    const [server] = masters;
    const redlock = await open(context, masters);
    await useLock(redlock, "{b}earlier");
    await server.kill();
    const stoppedMs = performance.now();
    await server.restart();
    const grantedMs = await waitForLock(redlock, "{b}");
    context.expect(grantedMs - stoppedMs).toBeGreaterThan(CLUSTER_START_MS + HOLDERS_FIRST_MS);
  });

  it("after a failover in a Cluster, a holder puts back the key that the replica had missed, and keeps its other leases", async (context) => {
    const { masters, replica } = await startWithReplica(context);
    const redlock = await open(context, masters);
    const elsewhere = await hold(context, redlock, "{a}elsewhere");
    const kept = await hold(context, redlock, "{b}kept");
    // A replica of a Cluster redirects GET.
    await context.expect.poll(() => replica.command("KEYS", "lock:*")).toEqual(["lock:{b}kept"]);
    await cutReplicas(masters[0]);
    const missed = await hold(context, redlock, "{b}missed", CLUSTER_TTL);
    const monitor = await startMonitor(context, masters[1]);
    await masters[0].kill();
    await replica.command("CLUSTER", "FAILOVER", "TAKEOVER");
    await untilMaster(replica);
    await untilReplaced(masters[0], [masters[1]]);
    await untilKeyIsOn(replica, missed.held);
    await expectKeyBack(context, replica, missed.held);
    await expectReleaseAfterLoss(context, replica, missed);
    context.expect(await readKey(replica, kept.held)).toBe(kept.held.token);
    context.expect((await monitor.take()).filter((line) => line.includes("lock:{a}"))).toEqual([]);
    context.expect([await kept.finish(), await elsewhere.finish()]).toEqual([undefined, undefined]);
  });
});
