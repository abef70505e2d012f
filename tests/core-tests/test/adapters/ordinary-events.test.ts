import { once } from "node:events";
import { createInterface } from "node:readline";
import {
  outcome,
  pollUntil,
  type RealServer,
  replicate,
  spawnScript,
  startCluster,
  startSentinel,
  type WatchedServers,
} from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";

// After each ordinary event, locks and subscriptions work wherever plain commands do, and the process ends when it has
// closed its clients. One process has a client of each driver.

const POLLING = { timeoutMs: 30_000, intervalMs: 50 };
const DRIVERS = ["ioredis 6", "ioredis 5", "node-redis 6", "node-redis 5"];

interface Clients {
  readonly topology: "sentinel" | "cluster";
  readonly listed: readonly { readonly port: number }[];
  readonly withoutDriver?: string | undefined;
  readonly picksLastNode?: boolean | undefined;
}

async function expectLocksAfter(
  event: () => Promise<unknown>,
  { topology, listed, withoutDriver = "", picksLastNode = false }: Clients,
  { expect, onTestFinished }: TestContext,
): Promise<void> {
  const drivers = DRIVERS.filter((driver) => driver !== withoutDriver);
  const allWork = Object.fromEntries(drivers.map((driver) => [driver, "works"]));
  const file = new URL("fixtures/lock-after-event.ts", import.meta.url);
  const args = [topology, ...listed.map(({ port }) => `${port}`)];
  const env = { WITHOUT_DRIVER: withoutDriver, PICKS_LAST_NODE: String(picksLastNode) };
  const program = spawnScript(file, args, env);
  onTestFinished(() => void program.kill("SIGKILL"));
  program.stderr.pipe(process.stderr);
  const end = once(program, "exit");
  const lines = createInterface(program.stdout)[Symbol.asyncIterator]();
  const readResults = async () => JSON.parse((await lines.next()).value!);

  expect(await readResults()).toEqual(allWork);
  await event();
  program.kill("SIGUSR2");
  expect(await readResults()).toEqual(allWork);
  expect(await outcome(end, 20_000)).toEqual([0, null]);
}

/** Does what a server's `timeout` does to a process that rarely locks. The user's connections have run INCR, and stay. */
async function closeIdleConnections(servers: readonly RealServer[]): Promise<void> {
  for (const server of servers.filter(({ alive }) => alive)) {
    const clients = String(await server.command("CLIENT", "LIST")).split("\n");
    const idle = clients.filter((line) => /cmd=(eval|evalsha|get|set|subscribe) /.test(line));
    for (const line of idle.filter((line) => !line.includes("name=sentinel-")))
      await server.command("CLIENT", "KILL", "ID", line.match(/^id=(\d+)/)![1]!);
  }
}

/** Resolves when the other Sentinels name the new master, too. */
async function failOver({ sentinels, servers }: WatchedServers): Promise<void> {
  const others = sentinels.slice(1);
  await pollUntil("a failover", () => others[0]!.command("SENTINEL", "FAILOVER", "main"), POLLING);
  for (const sentinel of others) {
    const readMaster = () => sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main");
    const hasMoved = async () => String(await readMaster()).endsWith(`,${servers[1].port}`);
    await pollUntil("the new master is known", hasMoved, POLLING);
  }
}

interface SentinelEvent {
  readonly listedCount: number;
  happen(watched: WatchedServers): Promise<unknown>;
}

const SENTINEL_EVENTS: Record<string, SentinelEvent> = {
  "the only listed Sentinel is gone": {
    listedCount: 1,
    happen: ({ sentinel }) => sentinel.stop(),
  },
  "the only listed Sentinel hangs": {
    listedCount: 1,
    happen: async ({ sentinel }) => sentinel.hang(),
  },
  "the first of three listed Sentinels hangs": {
    listedCount: 3,
    happen: async ({ sentinel }) => sentinel.hang(),
  },
  "the master is gone, together with the only listed Sentinel": {
    listedCount: 1,
    async happen(watched) {
      await watched.sentinel.stop();
      await failOver(watched);
      await watched.servers[0].kill();
    },
  },
};

it.concurrent.for(Object.entries(SENTINEL_EVENTS))(
  "locks work, and the process ends, if %s",
  async ([, { listedCount, happen }], test) => {
    await using watched = await startSentinel({ sentinelCount: 3 });
    const event = async () => {
      await happen(watched);
      await closeIdleConnections(watched.servers);
    };
    const listed = watched.sentinels.slice(0, listedCount);
    await expectLocksAfter(event, { topology: "sentinel", listed }, test);
  },
);

interface ClusterEvent {
  /** One whose plain commands do not recover from the event. */
  readonly withoutDriver?: string;
  /** Whether a driver takes the last node that it knows instead of a random one. The start-up node is the first. */
  readonly picksLastNode?: boolean;
  /** @param replica - That of the first master. */
  chooseListed(masters: readonly RealServer[], replica: RealServer): RealServer;
  /** Resolves with the servers that still answer. */
  happen(masters: readonly RealServer[], replica: RealServer): Promise<readonly RealServer[]>;
}

async function takeOver(replica: RealServer, others: readonly RealServer[]): Promise<void> {
  await replica.command("CLUSTER", "FAILOVER", "TAKEOVER");
  for (const server of others) {
    const isMaster = async () =>
      new RegExp(`:${replica.port}@\\S+ master `).test(
        `${await server.command("CLUSTER", "NODES")}`,
      );
    await pollUntil("the new master is known", isMaster, POLLING);
  }
}

const CLUSTER_EVENTS: Record<string, ClusterEvent> = {
  "the start-up node of a Cluster is a replica that is gone": {
    chooseListed: (_, replica) => replica,
    async happen(masters, replica) {
      await replica.kill();
      return masters;
    },
  },
  "the start-up node of a Cluster is a replica that hangs": {
    // ioredis subscribes on a random node. If that is the hung one, the adapter may keep the connection for 30 seconds
    // while waiters poll. A few such choices in a row would outlast the test.
    picksLastNode: true,
    chooseListed: (_, replica) => replica,
    async happen(masters, replica) {
      await replica.hang();
      return masters;
    },
  },
  "the start-up node of a Cluster is a master that was replaced": {
    withoutDriver: "node-redis 5",
    chooseListed: ([first]) => first!,
    async happen([first, ...others], replica) {
      await first!.kill();
      await takeOver(replica, others);
      return [replica, ...others];
    },
  },
};

it.concurrent.for(Object.entries(CLUSTER_EVENTS))(
  "locks work, and the process ends, if %s",
  async ([, { chooseListed, happen, withoutDriver, picksLastNode }], test) => {
    const args = ["--cluster-node-timeout", "60000"];
    await using cluster = await startCluster(3, { args });
    await using spare = await startCluster(1, { args });
    const [masters, replica] = [cluster.servers, spare.servers[0]!];
    await replicate(replica, masters[0]!, masters);
    const event = async () => closeIdleConnections(await happen(masters, replica));
    const listed = [chooseListed(masters, replica)];
    const clients: Clients = { topology: "cluster", listed, withoutDriver, picksLastNode };
    await expectLocksAfter(event, clients, test);
  },
);
