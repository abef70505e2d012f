import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, startServers } from "@redlatch/test-servers";
import { sum } from "../measure/statistics.ts";
import { countCommands, resetTraffic } from "../measure/wire-meter.ts";
import { counted, figure } from "../report/figures.ts";
import type { Scenario } from "../scenario.ts";
import { connectIoredis } from "../subjects/connections.ts";

const NODES = 5;
const TTL_MS = 10_000;
const AT_ONCE = 64;

interface Holding {
  readonly leases: number;
  readonly lost: number;
  readonly commandsPerSecond: number;
  /** As a share of one core. */
  readonly cpuShare: number;
  /** By how much a timer of this process was late at most. */
  readonly longestStallMs: number;
  readonly leastRemainingMs: number;
}

export const scaleLeases: Scenario = {
  name: "scale-leases",
  title: "Leases held and extended by one process",
  secondsFor: ({ scaleLeases: { leases, holdMs } }) =>
    1 + leases.length * (holdMs / 1_000) + sum(leases) * 0.0005,
  async run({ sizes, say }) {
    const { leases: counts, holdMs } = sizes.scaleLeases;
    await using pool = await startServers(NODES);
    const holdings: Holding[] = [];
    for (const count of counts) {
      say(counted(count, "lease"));
      await Promise.all(pool.servers.map((server) => server.flush()));
      holdings.push(await hold(pool.servers, count, holdMs));
    }
    return {
      notes: [
        `Redlatch on ioredis, ${NODES} nodes, TTL ${TTL_MS / 1_000} s, extended ` +
          `automatically, held for ${holdMs / 1_000} s. Lost are leases that missed their ` +
          "deadline. The least time left of any lease was read every half second. " +
          "The longest stall is by how much a timer of this " +
          "process was late at most.",
      ],
      tables: [
        {
          title: "Held leases",
          columns: [
            "leases",
            "lost",
            "commands/s",
            "commands/s per lease",
            "client CPU, of one core",
            "least time left ms",
            "longest stall ms",
          ],
          rows: holdings.map((of) => [
            figure(of.leases),
            String(of.lost),
            figure(of.commandsPerSecond),
            figure(of.commandsPerSecond / of.leases),
            `${(of.cpuShare * 100).toFixed(0)} %`,
            figure(of.leastRemainingMs),
            figure(of.longestStallMs),
          ]),
        },
      ],
    };
  },
};

async function hold(
  servers: readonly RealServer[],
  count: number,
  holdMs: number,
): Promise<Holding> {
  const { clients, close } = await connectIoredis(servers.map(({ url }) => url));
  const redlock = new Redlock(
    clients.map((client) => ioredisNode(client)),
    { ttlMs: TTL_MS, autoExtend: true },
  );
  let lost = 0;
  const stopCounting = redlock.on("lost", () => {
    lost++;
  });
  const leases = await acquireAll(redlock, count);
  await resetTraffic(servers);
  const cpu = process.cpuUsage();
  const { longestStallMs, leastRemainingMs, elapsedMs } = await watch(leases, holdMs);
  const { user, system } = process.cpuUsage(cpu);
  const commands = await countCommands(servers);
  stopCounting();
  await releaseAll(leases);
  await redlock.close();
  close();
  return {
    leases: count,
    lost,
    commandsPerSecond: (commands / elapsedMs) * 1_000,
    cpuShare: (user + system) / 1_000 / elapsedMs,
    longestStallMs,
    leastRemainingMs,
  };
}

async function watch(leases: readonly Lease[], holdMs: number) {
  const LOOK_EVERY_MS = 500;
  const TICK_MS = 10;
  let longestStallMs = 0;
  let leastRemainingMs = Infinity;
  const startMs = performance.now();
  let nextLookMs = startMs;
  for (let nowMs = startMs; nowMs < startMs + holdMs; ) {
    await sleep(TICK_MS);
    const thenMs = performance.now();
    longestStallMs = Math.max(longestStallMs, thenMs - nowMs - TICK_MS);
    nowMs = thenMs;
    if (nowMs < nextLookMs) continue;
    nextLookMs = nowMs + LOOK_EVERY_MS;
    for (const lease of leases) leastRemainingMs = Math.min(leastRemainingMs, lease.remainingMs());
  }
  return { longestStallMs, leastRemainingMs, elapsedMs: performance.now() - startMs };
}

async function acquireAll(redlock: Redlock, count: number): Promise<readonly Lease[]> {
  const leases: Lease[] = [];
  let next = 0;
  const lane = async (): Promise<void> => {
    while (next < count) leases.push(await redlock.acquire(`lease:${next++}`));
  };
  await Promise.all(Array.from({ length: Math.min(AT_ONCE, count) }, lane));
  return leases;
}

async function releaseAll(leases: readonly Lease[]): Promise<void> {
  for (let index = 0; index < leases.length; index += AT_ONCE) {
    await Promise.all(leases.slice(index, index + AT_ONCE).map((lease) => lease.release()));
  }
}
