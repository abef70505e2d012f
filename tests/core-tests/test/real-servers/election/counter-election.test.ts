import { CounterElection, type CounterElectionOptions, defineNode } from "@redlatch/core";
import {
  pollUntil,
  type RealServer,
  type ServerPool,
  startServers,
  type TcpProxy,
  tcpProxy,
} from "@redlatch/test-servers";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Connection } from "../harness/harness.ts";
import { connect as overIoredis } from "../harness/ioredis.ts";
import { connect as overNodeRedis } from "../harness/node-redis.ts";

/** Long enough for a busy machine to renew in time, mostly; nothing rests on it. */
const TERM_MS = 1_000;
const PATIENCE = { timeoutMs: 30_000 };

let pool: ServerPool;
let master: RealServer;
let replica: RealServer;
/** The way from the replica to its master. */
let replication: TcpProxy;
let connections: Connection[];
let shutdown: AbortController;
let runs: Promise<void>[];

beforeEach(async () => {
  pool = await startServers(2, { args: ["--repl-diskless-sync-delay", "0"] });
  [master, replica] = pool.servers as [RealServer, RealServer];
  replication = await tcpProxy(master);
  await replica.command("REPLICAOF", replication.host, String(replication.port));
  await pollUntil(
    "the replica is linked",
    async () =>
      String(await replica.command("INFO", "replication")).includes("master_link_status:up"),
    PATIENCE,
  );
  connections = [];
  shutdown = new AbortController();
  runs = [];
});

afterEach(async () => {
  shutdown.abort();
  await Promise.all(runs);
  for (const connection of connections) connection.close();
  await replication.stop();
  await pool.stop();
});

/** The master dies, and the replica takes over as it is. */
async function failOver(): Promise<void> {
  await master.kill();
  await replication.refuse();
  await replica.command("REPLICAOF", "NO", "ONE");
}

/** A client that follows a failover, as one of Sentinel does. */
function node(connect: typeof overIoredis) {
  const [toMaster, toReplica] = [master, replica].map(({ url, name }) => connect(url, name).node);
  return defineNode(
    "redis",
    (command, options) => (master.alive ? toMaster! : toReplica!).send(command, options),
    { subscribe: toMaster!.subscribe },
  );
}

/** Competes in this process; notes who begins to lead while somebody else believes in itself. */
class FencingTokenSource {
  readonly signals = new Map<string, () => AbortSignal>();
  readonly overlaps: string[] = [];
  readonly terms: number[] = [];

  start(
    candidateId: string,
    connect: typeof overIoredis,
    options: CounterElectionOptions = {},
  ): CounterElection {
    const tracked: typeof overIoredis = (url, name) => {
      const connection = connect(url, name);
      connections.push(connection);
      return connection;
    };
    const election = new CounterElection(node(tracked), "jobs", {
      ...{ termMs: TERM_MS, candidateId },
      ...options,
    });
    const work = (leadership: { readonly signal: AbortSignal; readonly term: number }) => {
      for (const other of this.leaders()) this.overlaps.push(`${candidateId} beside ${other}`);
      this.signals.set(candidateId, () => leadership.signal);
      this.terms.push(leadership.term);
      return new Promise<void>((resolve) => {
        leadership.signal.addEventListener("abort", () => resolve());
      });
    };
    runs.push(election.run(work, { signal: shutdown.signal }));
    return election;
  }

  leaders(): string[] {
    return [...this.signals.keys()].filter((id) => !this.signals.get(id)!().aborted);
  }
}

it("after a failover to a replica that never got the counter, one process leads at a time, and soon one does", async () => {
  const fencingTokens = new FencingTokenSource();
  replication.halfOpen();
  fencingTokens.start("a", overIoredis);
  await pollUntil("a leads", () => fencingTokens.leaders().length === 1, PATIENCE);
  fencingTokens.start("b", overNodeRedis);
  fencingTokens.start("c", overIoredis);
  await failOver();
  await pollUntil("somebody leads again", () => fencingTokens.terms.length > 1, PATIENCE);
  const until = performance.now() + 2 * TERM_MS;
  await pollUntil("two terms have passed", () => performance.now() > until, PATIENCE);
  expect(fencingTokens.overlaps).toEqual([]);
  expect(fencingTokens.terms).toEqual(fencingTokens.terms.toSorted((a, b) => a - b));
});

it("after a failover to a replica that never got the counter, two processes lead for good with the published pattern", async () => {
  replication.halfOpen();
  const a = new PlainCandidate();
  const b = new PlainCandidate();
  expect(await a.ask(master)).toBe(true);
  expect(await b.ask(master)).toBe(false);
  await failOver();
  for (let period = 0; period < 10; period++) {
    expect(await b.ask(replica)).toBe(true);
    expect(await a.ask(replica)).toBe(true);
  }
});

/** INCR and EXPIRE, as the pattern is published. */
class PlainCandidate {
  #own = 0n;

  /** Whether it leads. */
  async ask(server: RealServer): Promise<boolean> {
    const count = BigInt(String(await server.command("INCR", "leader")));
    const leads = count === 1n || (this.#own > 0n && count >= this.#own);
    this.#own = leads ? count : 0n;
    if (leads) await server.command("EXPIRE", "leader", "20");
    return leads;
  }
}

it("on a single server, waiting candidates are notified when the leader resigns", async () => {
  const fencingTokens = new FencingTokenSource();
  // Without being told, nobody asks again within 15 seconds.
  const options = { termMs: 300_000, officeDelayMs: 0, nodeTimeoutMs: 10_000 };
  const a = fencingTokens.start("a", overIoredis, options);
  await pollUntil("a leads", () => fencingTokens.leaders().includes("a"), PATIENCE);
  const b = fencingTokens.start("b", overIoredis, options);
  await pollUntil(
    "b has asked",
    async () => Number(await master.command("HGET", "counter-election:jobs", "n")) > 1,
    PATIENCE,
  );
  await pollUntil(
    "b listens",
    async () =>
      String(await master.command("PUBSUB", "CHANNELS")).includes("counter-election:jobs"),
    PATIENCE,
  );
  expect(await b.leader()).toMatchObject({ candidateId: "a" });
  a.resign();
  await pollUntil("b leads", () => fencingTokens.leaders().includes("b"), { timeoutMs: 10_000 });
});
