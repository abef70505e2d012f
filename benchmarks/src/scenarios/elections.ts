import { setTimeout as sleep } from "node:timers/promises";
import { Election, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, startServers } from "@redlatch/test-servers";
import { sum } from "../measure/statistics.ts";
import { countCommands, resetTraffic } from "../measure/wire-meter.ts";
import { figure } from "../report/figures.ts";
import type { Scenario } from "../scenario.ts";
import type { Sizes } from "../sizes.ts";
import { connectIoredis } from "../subjects/connections.ts";

const NODES = 5;

/** What many elections cost while nothing changes. */
interface Cost {
  readonly shards: number;
  /** Whether a second Redlock stands by for all shards. */
  readonly hasStandby: boolean;
  readonly deposed: number;
  readonly commandsPerSecond: number;
  /** As a share of one core. */
  readonly cpuShare: number;
}

export const elections: Scenario = {
  name: "elections",
  title: "Leadership of many shards on one Redlock",
  secondsFor: ({ elections: { shards, holdMs, settleMs } }) =>
    1 + shards.length * 2 * ((holdMs + settleMs) / 1_000) + sum(shards) * 0.004,
  async run({ sizes, say }) {
    const { shards: counts, holdMs } = sizes.elections;
    await using pool = await startServers(NODES);
    const costs: Cost[] = [];
    for (const count of counts) {
      say(`${count} shards`);
      costs.push(...(await lead(pool.servers, count, sizes.elections)));
    }
    return {
      notes: [
        `Redlatch on ioredis, ${NODES} nodes, an election with default options for each ` +
          `shard, for ${holdMs / 1_000} s. Commands are counted for all servers together. ` +
          "The standby is a second Redlock in the same process with its own connections, so " +
          "the CPU time is that of both.",
      ],
      tables: [
        {
          title: "Held offices",
          columns: [
            "shards",
            "standby",
            "deposed",
            "commands/s",
            "commands/s per shard",
            "client CPU, of one core",
          ],
          rows: costs.map((of) => [
            figure(of.shards),
            of.hasStandby ? "for all" : "no",
            String(of.deposed),
            figure(of.commandsPerSecond),
            figure(of.commandsPerSecond / of.shards),
            `${(of.cpuShare * 100).toFixed(0)} %`,
          ]),
        },
      ],
    };
  },
};

async function lead(
  servers: readonly RealServer[],
  shards: number,
  times: Sizes["elections"],
): Promise<readonly Cost[]> {
  const leaders = await Candidates.start(servers, shards);
  await leaders.areAllElected();
  const alone = await measureCost(servers, times);
  const standbys = await Candidates.start(servers, shards);
  const both = await measureCost(servers, times);
  const { deposed } = leaders;
  await standbys.stop();
  await leaders.stop();
  return [
    { shards, hasStandby: false, deposed, ...alone },
    { shards, hasStandby: true, deposed, ...both },
  ];
}

async function measureCost(
  servers: readonly RealServer[],
  { holdMs, settleMs }: Sizes["elections"],
) {
  await sleep(settleMs);
  await resetTraffic(servers);
  const cpu = process.cpuUsage();
  const startMs = performance.now();
  await sleep(holdMs);
  const elapsedMs = performance.now() - startMs;
  const { user, system } = process.cpuUsage(cpu);
  const commands = await countCommands(servers);
  return {
    commandsPerSecond: (commands / elapsedMs) * 1_000,
    cpuShare: (user + system) / 1_000 / elapsedMs,
  };
}

/** A Redlock with an election for each shard. */
class Candidates {
  deposed = 0;
  #elected = 0;
  readonly #shards: number;
  readonly #shutdown = new AbortController();
  readonly #running: readonly Promise<void>[];
  readonly #close: () => void;

  private constructor(redlock: Redlock, shards: number, close: () => void) {
    this.#shards = shards;
    this.#close = close;
    this.#running = Array.from({ length: shards }, (_, shard) => {
      const election = new Election(redlock, `shard:${shard}`);
      return election.run(({ signal }) => this.#work(signal), { signal: this.#shutdown.signal });
    });
  }

  static async start(servers: readonly RealServer[], shards: number): Promise<Candidates> {
    const { clients, close } = await connectIoredis(servers.map(({ url }) => url));
    return new Candidates(new Redlock(clients.map((client) => ioredisNode(client))), shards, close);
  }

  async areAllElected(): Promise<void> {
    while (this.#elected < this.#shards) await sleep(10);
  }

  async stop(): Promise<void> {
    this.#shutdown.abort();
    await Promise.all(this.#running);
    this.#close();
  }

  async #work(signal: AbortSignal): Promise<void> {
    this.#elected++;
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    if (!this.#shutdown.signal.aborted) this.deposed++;
  }
}
