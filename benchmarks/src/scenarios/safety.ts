import { type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { startServers } from "@redlatch/test-servers";
import { rotated } from "../measure/rounds.ts";
import { median, percentile } from "../measure/statistics.ts";
import { counted, figure, ratio } from "../report/figures.ts";
import type { Bench, Scenario } from "../scenario.ts";
import { connectIoredis } from "../subjects/connections.ts";

const TTL_MS = 30_000;
const GUARD = { restartGuard: { maxTtlMs: TTL_MS } };

const VARIANTS: readonly (readonly [name: string, options: RedlockOptions])[] = [
  ["Redlatch, both off", {}],
  ["Redlatch, fencing", { fencing: true }],
  ["Redlatch, restartGuard", GUARD],
  ["Redlatch, both", { fencing: true, ...GUARD }],
];

/** A setting of the options on a number of nodes. */
interface Contestant {
  readonly name: string;
  readonly redlock: Redlock;
  /** The number of commands until now. */
  sent: number;
  /** The durations of the acquisitions, for each round. */
  readonly rounds: number[][];
  leases: number;
  /** The number of leases that took one command for each node. */
  quick: number;
}

/** The number of acquisitions of one kind in a row. Few, so that the machine is in the same state for all kinds. */
const IN_A_ROW = 10;

export const safety: Scenario = {
  name: "safety",
  title: "What fencing tokens and the restart guard cost",
  secondsFor: ({ safety: { nodes, rounds, cycles } }) =>
    1 + nodes.length * VARIANTS.length * rounds * cycles * 0.0005,
  async run(bench) {
    const { nodes: counts, rounds, cycles } = bench.sizes.safety;
    await using pool = await startServers(Math.max(...counts));
    const urls = pool.servers.map(({ url }) => url);
    const tables = [];
    for (const count of counts) {
      const place = counted(count, "server");
      // Otherwise the servers would still remember the node list of the last count.
      await Promise.all(pool.servers.map((server) => server.flush()));
      const { clients, close } = await connectIoredis(urls.slice(0, count));
      const contestants = await contest(
        bench,
        clients.map((client) => ioredisNode(client)),
        place,
      );
      close();
      const found = contestants.map((each) => ({
        each,
        figures: createFigures(each, contestants[0]),
      }));
      tables.push({
        title: place,
        columns: ["options", "p50 ms", "× both off", "in one round trip"],
        rows: found.map(({ each, figures }) => [
          each.name,
          figure(figures.p50Ms),
          ratio(figures.timesOff),
          `${(figures.oneRoundPart * 100).toFixed(1)} %`,
        ]),
      });
    }
    return {
      notes: [
        "The duration of an acquisition without its release, one at a time with a free " +
          `lock, over ioredis. The options take turns after every ${IN_A_ROW} acquisitions, ` +
          `${counted(rounds, "round")} of ${cycles}. × is the median of the rounds' ratios.`,
      ],
      tables,
    };
  },
};

async function contest(
  { sizes, say }: Bench,
  nodes: readonly RedisNode[],
  place: string,
): Promise<readonly Contestant[]> {
  const contestants = VARIANTS.map(([name, options]) => createContestant(nodes, name, options));
  for (const [index, [, { restartGuard }]] of VARIANTS.entries()) {
    if (restartGuard) await contestants[index]?.redlock.trustNodes();
  }
  const { rounds, cycles } = sizes.safety;
  // An additional round before the first one warms up and does not count.
  for (let round = -1; round < rounds; round++) {
    say(`${place}, round ${round + 1} of ${rounds}`);
    const latencies = new Map(contestants.map((each): [Contestant, number[]] => [each, []]));
    for (let turn = 0; turn * IN_A_ROW < cycles; turn++) {
      for (const contestant of rotated(contestants, turn)) {
        for (let row = 0; row < IN_A_ROW; row++) {
          latencies.get(contestant)?.push(await acquire(contestant, nodes.length));
        }
      }
    }
    if (round >= 0) for (const [{ rounds: all }, ms] of latencies) all.push(ms);
  }
  for (const { redlock } of contestants) await redlock.close();
  return contestants;
}

function createContestant(
  nodes: readonly RedisNode[],
  name: string,
  options: RedlockOptions,
): Contestant {
  const counting = nodes.map(
    (node): RedisNode => ({
      ...node,
      send(command, sendOptions) {
        contestant.sent++;
        return node.send(command, sendOptions);
      },
    }),
  );
  const redlock = new Redlock(counting, { ttlMs: TTL_MS, keyPrefix: `${name}:`, ...options });
  const contestant: Contestant = { name, redlock, sent: 0, rounds: [], leases: 0, quick: 0 };
  return contestant;
}

/** Acquires a lock. Returns how long it took. */
async function acquire(contestant: Contestant, nodes: number): Promise<number> {
  const { sent } = contestant;
  const startMs = performance.now();
  const lease = await contestant.redlock.acquire("safety");
  const tookMs = performance.now() - startMs;
  contestant.leases++;
  if (contestant.sent - sent === nodes) contestant.quick++;
  await lease.release();
  return tookMs;
}

function createFigures({ rounds, leases, quick }: Contestant, off: Contestant | undefined) {
  const p50s = rounds.map((latenciesMs) => percentile(latenciesMs, 0.5));
  const others = off?.rounds.map((latenciesMs) => percentile(latenciesMs, 0.5)) ?? [];
  return {
    p50Ms: median(p50s),
    timesOff: median(p50s.map((ms, round) => ms / (others[round] ?? Number.NaN))),
    oneRoundPart: quick / leases,
  };
}
