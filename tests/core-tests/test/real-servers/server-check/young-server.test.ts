import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import {
  pollUntil,
  type RealServer,
  startCluster,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { describe, it, type TestContext, vi } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { expectKeyBack, hold, untilKeyIsOn } from "./holder.ts";
import {
  connect,
  connectClient,
  createNode,
  lockOver,
  startServer,
  startVersion,
  stopAfter,
  unordered,
  VERSIONS,
} from "./setup.ts";

/** No server grants a lock until it has accepted keys for this long. */
const LEAST_AGE_MS = 500;
const CLUSTER_START_MS = 2_000;

/** Restarts a server without data. Returns a time at which it was down. */
async function restart(server: RealServer): Promise<number> {
  await server.kill();
  const downMs = performance.now();
  await server.restart();
  return downMs;
}

/** A try is granted without a sign of failure, but not before the server has had this time. */
async function expectDelay({ expect }: TestContext, redlock: Redlock, untilMs: number) {
  const reports: unknown[] = [];
  for (const name of ["nodeFailed", "waiting", "refused"] as const)
    redlock.on(name, (event) => reports.push(event));
  expect(await redlock.tryAcquire("a")).not.toBeNull();
  expect(performance.now()).toBeGreaterThan(untilMs);
  expect(reports).toEqual([]);
}

/** How many scripts have abstained. */
async function countAbstentions(server: RealServer): Promise<number> {
  const stats = String(await server.command("INFO", "errorstats"));
  return Number(/ABSTAINS:count=(\d+)/.exec(stats)?.[1] ?? 0);
}

describe.concurrent("a server that has just started", () => {
  it.for([...kindsWith("server", "pool"), unordered])(
    "over $kind, a server that has just started delays the try of a process that has seen no outage",
    async ({ open }, context) => {
      const server = await startServer(context);
      const downMs = await restart(server);
      const redlock = await connectClient(context, open(directly(server)));
      await expectDelay(context, redlock, downMs + LEAST_AGE_MS);
    },
  );

  it.for(VERSIONS)("%s delays a try after its start", async (version, context) => {
    const server = await startVersion(context, version);
    const downMs = await restart(server);
    await expectDelay(context, connect(context, server), downMs + LEAST_AGE_MS);
  });

  it.for(kindsWith("cluster"))(
    "over $kind, a master that has just begun to accept keys delays a try",
    async ({ open }, context) => {
      const server = (await stopAfter(context, startCluster(1))).servers[0]!;
      const downMs = await restart(server);
      await pollUntil("the master accepts keys", () => server.command("SET", "ready", "1"));
      const redlock = await connectClient(context, open(directly(server)));
      await expectDelay(context, redlock, downMs + CLUSTER_START_MS + LEAST_AGE_MS);
    },
  );

  it("a holder puts its key back on a server that has just started", async (context) => {
    const server = await startServer(context);
    await using proxy = await tcpProxy(server);
    const { held } = await hold(context, connect(context, proxy));
    await server.restart();
    await expectKeyBack(context, server, held);
  });

  it("a server that has just started beside two older ones gets the keys of the first lease", async (context) => {
    const { servers } = await stopAfter(context, startServers(3));
    await servers[2]!.restart();
    const nodes = servers.map((server) => createNode(context, server));
    const { held } = await hold(context, lockOver(context, nodes));
    await untilKeyIsOn(servers[2]!, held);
  });

  it("an older server does not abstain, and neither does a new one with restartGuard: false", async (context) => {
    const server = await startServer(context);
    await server.restart();
    await connect(context, server, { restartGuard: false }).acquire("a");
    await server.untilOldEnough();
    await connect(context, server).acquire("b");
    context.expect(await countAbstentions(server)).toBe(0);
  });

  it("allowEviction does not turn the delay off", async (context) => {
    const server = await startServer(context);
    const downMs = await restart(server);
    const redlock = connect(context, server, { allowEviction: true });
    await expectDelay(context, redlock, downMs + LEAST_AGE_MS);
  });
});

/** Restarts a server just after the change of a second, so that it stays young for as long as it can. */
async function restartForLongDelay(server: RealServer): Promise<void> {
  await server.kill();
  await sleep(1_000 - (Date.now() % 1_000));
  await server.restart();
}

it("a key that comes back after a new process has asked still keeps that process out", async (context) => {
  const server = await startServer(context);
  await restartForLongDelay(server);
  const trying = connect(context, server).tryAcquire("a");
  await pollUntil("the server has abstained", () => countAbstentions(server));
  await server.command("SET", "lock:a", "holder", "PX", "60000", "NX");
  context.expect(await trying).toBeNull();
});

it("fake timers that race ahead do not turn the delay into an outage", async (context) => {
  const server = await startServer(context);
  await restartForLongDelay(server);
  const node = createNode(context, server);
  // Like those of `node:test`, they leave the monotonic clock alone.
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  context.onTestFinished(() => void vi.useRealTimers());
  // These timers would also end a round that a busy machine holds up.
  const redlock = new Redlock([node], { ttlMs: 3_600_000, nodeTimeoutMs: Infinity });
  const trying = redlock.tryUsing("a", () => "done").catch((error) => error);
  for (let step = 0; step < 40; step++) {
    // A round trip lets real time pass for the lock's commands.
    const hasAbstained = (await countAbstentions(server)) > 0;
    if (hasAbstained) await vi.advanceTimersByTimeAsync(500);
  }
  context.expect(await trying).toEqual({ ran: true, value: "done" });
});

it("under Vitest's fake timers, a first lock waits for a new server, and later calls time out as usual", async (context) => {
  const server = await startServer(context);
  await restartForLongDelay(server);
  const node = createNode(context, server);
  vi.useFakeTimers();
  context.onTestFinished(() => void vi.useRealTimers());
  const redlock = new Redlock([node]);
  const lease = await redlock.acquire("a");
  context.expect(await countAbstentions(server)).toBeGreaterThan(0);
  const waiting = redlock.acquire("a", { waitMs: 100 }).catch(({ code }) => code);
  await vi.advanceTimersByTimeAsync(100);
  context.expect(await waiting).toBe("RESOURCE_HELD");
  context.expect(await lease.release()).toBe("released");
});
