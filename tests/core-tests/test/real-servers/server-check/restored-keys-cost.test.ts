import { setTimeout as sleep } from "node:timers/promises";
import { Redlock, type RedlockOptions } from "@redlatch/core";
import { pollUntil, startCluster } from "@redlatch/test-servers";
import { describe, it } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { EXTENDED_TTL_MS, hold, LONG_TTL_MS, untilRenewed } from "./holder.ts";
import { startMonitor } from "./monitor.ts";
import { connect, connectClient, startServer, stopAfter } from "./setup.ts";

const LOCK_COUNT = 2_000;
/** The keys need less than 2 seconds. The rest is for a busy machine. */
const BACK_WITHIN_MS = 10_000;

const newest = (...topologies: Parameters<typeof kindsWith>) =>
  kindsWith(...topologies).filter(({ isNewest }) => isNewest);

// One at a time, because each keeps this process busy.
it.for(newest("server"))(
  "over $kind, the keys of 2,000 held locks come back without a timeout",
  async ({ open }, context) => {
    const server = await startServer(context);
    const client = open(directly(server));
    context.onTestFinished(client.close);
    // This Redlock has the default timeout.
    const redlock = new Redlock([client.createNode()]);
    context.onTestFinished(() => redlock.close({ graceMs: 0 }));
    await client.ready;
    const names = Array.from({ length: LOCK_COUNT }, (_, index) => `${index}`);
    const works = await Promise.all(names.map((name) => hold(context, redlock, name)));
    const keys = names.map((name) => `lock:${name}`);

    await server.kill();
    const failures: string[] = [];
    redlock.on("nodeFailed", ({ cause }) => failures.push(cause.message));
    await server.restart();
    const hasAll = async () => (await server.command("DBSIZE")) === LOCK_COUNT;
    await pollUntil("all keys are back", hasAll, { timeoutMs: BACK_WITHIN_MS });

    context
      .expect(await server.command("MGET", ...keys))
      .toEqual(works.map(({ held }) => held.token));
    context.expect(works.filter(({ held }) => !held.signal.aborted)).toEqual([]);
    context.expect(failures).toEqual([]);
    await Promise.all(works.map((work) => work.finish()));
    await context.expect.poll(() => server.command("DBSIZE")).toBe(0);
  },
);

describe.concurrent("while the server stays up", () => {
  it.for(newest("server", "pool", "cluster"))(
    "over $kind, a held lease sends nothing between its extensions",
    async ({ open, topology }, context) => {
      const server =
        topology === "cluster"
          ? (await stopAfter(context, startCluster(1))).servers[0]!
          : await startServer(context);
      const redlock = await connectClient(context, open(directly(server)));
      await hold(context, redlock, "a", { ttlMs: LONG_TTL_MS });
      // The reading is sent beside the first lock.
      await sleep(1_000);
      const monitor = await startMonitor(context, server);
      await sleep(3_000);
      context.expect(await monitor.take()).toEqual([]);
    },
  );

  it("the extensions of a held lease run the same commands as without the checks", async (context) => {
    const record = async (options: RedlockOptions) => {
      const server = await startServer(context);
      const redlock = connect(context, server, options);
      const { held } = await hold(context, redlock, "a", { ttlMs: EXTENDED_TTL_MS });
      // The first extension also loads its script.
      await untilRenewed(server, held);
      const monitor = await startMonitor(context, server);
      let extensions = 0;
      await new Promise((resolve) =>
        redlock.on("extended", () => {
          if (++extensions === 3) resolve(undefined);
        }),
      );
      return (await monitor.take()).map((line) => /(lua)?\] "\w+"/.exec(line)?.[0] ?? line);
    };
    const unchecked = { restartGuard: false, allowEviction: true } as const;
    const [withChecks, without] = await Promise.all([record({}), record(unchecked)]);
    context.expect(withChecks).toEqual(without);
    context.expect(withChecks.length).toBeGreaterThan(3);
  });
});
