import { defineNode, type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import {
  follow,
  type Persistence,
  type RealServer,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished } from "vitest";
import { connect } from "../harness/ioredis.ts";

/** Long enough for a server to be killed and started again on a busy machine. */
const OPTIONS: RedlockOptions = { ttlMs: 30_000, nodeTimeoutMs: 5_000 };
const REFUSE_UNGUARDED: RedlockOptions = { ...OPTIONS, restartGuard: { maxTtlMs: 30_000 } };

async function start(count: number, persistence: Persistence = "none") {
  const pool = await startServers(count, { persistence });
  onTestFinished(() => pool.stop());
  return pool.servers as readonly [RealServer, RealServer, RealServer];
}

/** A process of its own: its Redlock over new connections. A missing server is out of its reach. */
function client(
  servers: readonly ({ readonly url: string } | undefined)[],
  options: RedlockOptions = REFUSE_UNGUARDED,
): Redlock {
  const nodes = servers.map((server, index): RedisNode => {
    const name = `node-${index + 1}`;
    if (!server) return defineNode(name, () => Promise.reject(new Error("out of reach")));
    const connection = connect(server.url, name);
    onTestFinished(() => connection.close());
    return connection.node;
  });
  const redlock = new Redlock(nodes, options);
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  return redlock;
}

/** What one attempt comes to: a lease, null for held, or the second node's cause. */
async function attempt(redlock: Redlock): Promise<"granted" | "held" | string> {
  try {
    return (await redlock.tryAcquire("a")) ? "granted" : "held";
  } catch (error) {
    const [, vote] = (error as { votes: Awaited<ReturnType<Redlock["trustNodes"]>> }).votes;
    return vote?.outcome === "failed" ? vote.cause.message : String(error);
  }
}

/** What can happen to the one server on which two majorities meet. */
interface Disaster {
  readonly what: string;
  readonly persistence?: Persistence;
  /** Before the lock is taken, and before that before the guard trusts the nodes. */
  accompany?(server: RealServer): Promise<unknown>;
  prepare?(server: RealServer): Promise<unknown>;
  /** Gives who answers in its place from then on, if somebody does. */
  strike(server: RealServer): Promise<RealServer | void>;
}

let replica: RealServer;

/** A replica that has all there is when the lock is taken, and gets nothing more. */
const REPLICATED = {
  async accompany(server: RealServer) {
    [replica] = await start(1);
    await follow(replica, server);
  },
  async prepare(server: RealServer) {
    await server.command("WAIT", "1", "1000");
    await replica.command("REPLICAOF", "NO", "ONE");
  },
};

const readRunId = async (server: RealServer): Promise<string | undefined> =>
  /run_id:\w+/.exec(String(await server.command("INFO")))?.[0];

const DISASTERS: readonly Disaster[] = [
  { what: "kill -9 and a restart without persistence", strike: (server) => server.restart() },
  {
    what: "kill -9 and a restart with RDB",
    persistence: "rdb",
    prepare: (server) => server.command("SAVE"),
    strike: (server) => server.restart(),
  },
  {
    what: "a power failure with AOF everysec",
    persistence: "aof-everysec",
    prepare: (server) => server.keepDisk(),
    strike: (server) => server.restart({ disk: "kept" }),
  },
  { what: "FLUSHALL", strike: (server) => server.flush() },
  {
    what: "a replica that takes over behind the same address",
    ...REPLICATED,
    strike: async () => replica,
  },
  {
    what: "a fail-over, and another one back to the process that never restarted",
    ...REPLICATED,
    async strike(server) {
      const before = await readRunId(server);
      await follow(server, replica);
      await server.command("REPLICAOF", "NO", "ONE");
      expect(await readRunId(server)).toBe(before);
    },
  },
];

describe.each(DISASTERS)("$what", ({ persistence, accompany, prepare, strike }) => {
  /** One client holds with servers 1 and 2, the disaster strikes server 2, another client asks 2 and 3. */
  async function secondHolder(options: RedlockOptions): Promise<string> {
    const [one, two, three] = await start(3, persistence);
    await accompany?.(two);
    if (options.restartGuard) await client([one, two, three], options).trustNodes();
    await prepare?.(two);
    // The holder is cut off from server 2 afterwards, because it would put its key back.
    await using link = await tcpProxy(two);
    const lease = await client([one, link, undefined], options).acquire("a", { autoExtend: false });
    await link.refuse();
    const instead = (await strike(two)) ?? two;
    const answer = await attempt(client([undefined, instead, three], options));
    expect(lease.isHeld()).toBe(true);
    return answer;
  }

  it("a second holder gets the lock without the restart guard", async () => {
    expect(await secondHolder(OPTIONS)).toBe("granted");
  });

  it("no second holder gets the lock with the restart guard", async () => {
    expect(await secondHolder(REFUSE_UNGUARDED)).toMatch(/^quarantined for another \d+ ms/);
  });
});

it("kill -9 and a restart with every write on the disk (AOF always) lose no lock, and with `durable` no vote", async () => {
  const servers = await start(1, "aof-always");
  const options = { ...OPTIONS, restartGuard: { maxTtlMs: 30_000, durable: true } };
  await client(servers, options).trustNodes();
  const lease = await client(servers, options).acquire("b", { autoExtend: false });
  await servers[0].restart();
  const later = client(servers, options);
  expect(await later.tryAcquire("b")).toBeNull();
  expect(await attempt(later)).toBe("granted");
  expect(lease.isHeld()).toBe(true);
});

it("a node votes again when its quarantine is over, also if it is used for the first time", async () => {
  const servers = await start(1);
  const redlock = client(servers, { ttlMs: 1_000, restartGuard: { maxTtlMs: 1_000 } });
  const startedMs = performance.now();
  const lease = await redlock.acquire("a", { waitMs: 30_000 });
  expect(performance.now() - startedMs).toBeGreaterThan(990);
  await lease.release();
  await servers[0].restart();
  const restartedMs = performance.now();
  await (await redlock.acquire("a", { waitMs: 30_000 })).release();
  expect(performance.now() - restartedMs).toBeGreaterThan(990);
});
