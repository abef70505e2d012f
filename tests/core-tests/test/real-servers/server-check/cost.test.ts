import { setTimeout as sleep } from "node:timers/promises";
import type { Redlock } from "@redlatch/core";
import { type RealServer, startCluster, tcpProxy } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { countRoundTrips } from "../../adapters/round-trips.ts";
import { countReadings, startMonitor } from "./monitor.ts";
import {
  ask,
  connect,
  connectClient,
  fillMemory,
  LONGEST_PAUSE_MS,
  readAnswer,
  startServer,
  stopAfter,
  useLock,
} from "./setup.ts";

const UNCHECKED = { restartGuard: false, allowEviction: true } as const;
const kinds = kindsWith("server", "pool").filter(({ isNewest }) => isNewest);

/** Takes and releases locks for long enough that a periodic reading is due twice. Returns how long that took. */
async function keepLocking(redlock: Redlock): Promise<number> {
  const startMs = performance.now();
  for (let index = 0; index < 50; index++) {
    await redlock.tryUsing(`later-${index}`, () => {});
    await sleep(50);
  }
  return performance.now() - startMs;
}

/** Leaves out times, addresses and arguments. */
const listNames = (lines: readonly string[]): string[] =>
  lines.map((line) => /(lua)?\] "\w+"/.exec(line)?.[0] ?? line);

// `countRoundTrips` does not work in concurrent tests.
it.for(kinds)(
  "the checks add no round trip to the first lock over $kind",
  async ({ open }, context) => {
    const count = async (options: object) => {
      const proxy = await countRoundTrips(await startServer(context));
      const client = open(directly({ port: Number(new URL(proxy.url).port) }));
      const redlock = await connectClient(context, client, options);
      await redlock.acquire("first");
      await redlock.acquire("second");
      return proxy.before("lock:second") ?? context.expect.unreachable("no request was seen");
    };
    context.expect(await count({})).toBe(await count(UNCHECKED));
  },
);

describe.concurrent("readings", () => {
  it("on an older server, later locks run the same commands as without the checks", async (context) => {
    const record = async (options: object) => {
      const server = await startServer(context);
      const redlock = connect(context, server, options);
      await keepLocking(redlock);
      // Until then, scripts look for the notice of returning holders.
      await sleep(LONGEST_PAUSE_MS);
      const monitor = await startMonitor(context, server);
      await keepLocking(redlock);
      return listNames(await monitor.take());
    };
    const [checked, unchecked] = await Promise.all([record({}), record(UNCHECKED)]);
    context.expect(checked).toEqual(unchecked);
    context.expect(checked.length).toBeGreaterThan(100);
  });

  it.for(kindsWith("cluster").filter(({ isNewest }) => isNewest))(
    "in $kind, the checks add only one reading for each master",
    async ({ open }, context) => {
      const record = async (options: object) => {
        const { servers } = await stopAfter(context, startCluster(2));
        const monitors = await Promise.all(servers.map((server) => startMonitor(context, server)));
        const redlock = await connectClient(context, open(directly(servers[0]!)), options);
        await keepLocking(redlock);
        const lines = (await Promise.all(monitors.map((monitor) => monitor.take()))).flat();
        const requests = lines.filter(
          (line) => !line.includes("lua]") && line.includes("lock:later"),
        );
        return { requests: requests.length, readings: countReadings(lines) };
      };
      const [checked, unchecked] = await Promise.all([record({}), record(UNCHECKED)]);
      context.expect(checked).toEqual({ requests: unchecked.requests, readings: 2 });
    },
  );

  it.for(kinds)("$kind reads its server once for each connection", async ({ open }, context) => {
    const server = await startServer(context);
    const monitor = await startMonitor(context, server);
    await using proxy = await tcpProxy(server);
    const redlock = await connectClient(context, open(directly(proxy)));
    for (const round of ["first", "second"]) {
      await Promise.all(["a", "b", "c"].map((name) => ask(redlock, `${round}-${name}`)));
      await keepLocking(redlock);
      context.expect(countReadings(await monitor.take())).toBe(1);
      proxy.cut();
    }
  });

  it("a batch of locks that a server refuses shares its readings", async (context) => {
    const server = await startServer(context);
    await fillMemory(server, "volatile-ttl");
    const monitor = await startMonitor(context, server);
    const redlock = connect(context, server);
    // The script has to be loaded, and its last reading outdated.
    context.expect(await ask(redlock, "first")).toBe("full");
    await sleep(2_500);
    await monitor.take();
    const calls = Array.from({ length: 200 }, (_, index) => redlock.tryAcquire(`${index}`));
    context.expect(new Set(await Promise.all(calls.map(readAnswer)))).toEqual(new Set(["full"]));
    // On a slow machine, the first reading can count as overdue.
    context.expect(countReadings(await monitor.take())).toBeLessThan(5);
  });

  it("with restartGuard: false and allowEviction, the server is never read", async (context) => {
    const server = await startServer(context);
    const monitor = await startMonitor(context, server);
    await useLock(connect(context, server, UNCHECKED));
    context.expect(countReadings(await monitor.take())).toBe(0);
  });

  it("a server that may evict is read about once a second, and only while it is in use", async (context) => {
    const server = await startServer(context);
    await fillMemory(server, "allkeys-lru", { share: 0.5 });
    const monitor = await startMonitor(context, server);
    const seconds = (await keepLocking(connect(context, server))) / 1_000;
    const readings = countReadings(await monitor.take());
    context.expect(readings).toBeGreaterThanOrEqual(2);
    context.expect(readings).toBeLessThanOrEqual(1 + seconds);
    await sleep(2_500);
    context.expect(countReadings(await monitor.take())).toBe(0);
  });

  it.for([
    {
      server: "denies INFO",
      async start(context: TestContext): Promise<RealServer> {
        const server = await startServer(context);
        await server.command("ACL", "SETUSER", "default", "-info");
        return server;
      },
    },
    {
      server: "has no INFO",
      async start(context: TestContext): Promise<RealServer> {
        return startServer(context, { args: ["--rename-command", "INFO", ""] });
      },
    },
  ])(
    "a server that $server grants locks, and is asked once for each connection",
    async ({ start }, context) => {
      const server = await start(context);
      const monitor = await startMonitor(context, server);
      await using proxy = await tcpProxy(server);
      const redlock = connect(context, proxy);
      for (const round of ["first", "second"]) {
        context.expect(await ask(redlock, round)).toBe("granted");
        await keepLocking(redlock);
        // MONITOR does not show a refused command, but it shows the script that contains it.
        const readings = (await monitor.take()).filter((line) => line.includes("eviction_risk:"));
        context.expect(readings).toHaveLength(1);
        proxy.cut();
      }
    },
  );
});
