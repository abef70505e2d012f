import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { ReadWriteLock, Redlock, type RedlockOptions, Semaphore } from "@redlatch/core";
import { type ServerOptions, tcpProxy } from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import type { Harness } from "../harness/harness.ts";
import { ioredis } from "../harness/ioredis.ts";
import { nodeRedis } from "../harness/node-redis.ts";
import { upstash } from "../harness/upstash.ts";

/** An eighth of it is left after a blocking step, which has to be enough for a busy machine. */
const TTL_MS = 6_000;
const OVER_TCP = [ioredis(TTL_MS), nodeRedis(TTL_MS)];
const ALL = [...OVER_TCP, upstash(TTL_MS)];

async function start(test: TestContext, harness: Harness, count: number, options?: ServerOptions) {
  const pool = await harness.startNodes(count, options);
  test.onTestFinished(() => pool.stop());
  return pool.servers;
}

function connect(
  test: TestContext,
  harness: Harness,
  servers: readonly { url: string }[],
  options?: RedlockOptions,
) {
  const connections = servers.map(({ url }, index) => harness.connect(url, `node-${index}`));
  const redlock = new Redlock(
    connections.map(({ node }) => node),
    { ttlMs: TTL_MS, nodeTimeoutMs: 1_000, ...options },
  );
  test.onTestFinished(async () => {
    await redlock.close({ graceMs: 0 });
    for (const connection of connections) connection.close();
  });
  return redlock;
}

const acquireEachKind = (redlock: Redlock) =>
  Promise.all([
    redlock.acquire("lock"),
    new Semaphore(redlock, "permit", 2).acquire(),
    new ReadWriteLock(redlock, "reader").read.acquire(),
  ]);

it.concurrent.for(ALL)("leases outlast a rolling restart ($title)", async (harness, test) => {
  const servers = await start(test, harness, 3, { persistence: "aof-always" });
  const leases = await acquireEachKind(connect(test, harness, servers));
  for (const server of servers.slice(0, 2)) {
    await server.kill();
    await sleep(TTL_MS);
    await server.restart();
  }
  test.expect(leases.flatMap(({ signal }) => signal.reason ?? [])).toEqual([]);
});

it.concurrent.for(OVER_TCP)(
  "the first tryAcquire waits for a connection that takes longer than a timeout ($title)",
  async (harness, test) => {
    const [server] = await start(test, harness, 1);
    const proxy = await tcpProxy(server!);
    test.onTestFinished(() => proxy.stop());
    proxy.halfOpen();
    const redlock = connect(test, harness, [proxy], { ttlMs: 30_000, nodeTimeoutMs: 3_000 });
    const opened = sleep(3_200)
      .then(() => proxy.heal())
      .then(() => proxy.delay(110));
    const [lease] = await Promise.all([redlock.tryAcquire("a"), opened]);
    test.expect(lease?.isHeld()).toBe(true);
  },
);

it.for(OVER_TCP)(
  "leases outlast steps that block for 55 percent of the TTL ($title)",
  async (harness, test) => {
    const redlock = connect(test, harness, await start(test, harness, 3));
    const leases = await acquireEachKind(redlock);
    // Loads the scripts, and lets all servers answer.
    await Promise.all(leases.map((lease) => lease.extend()));
    await sleep(200);
    for (let step = 0; step < 2; step++) {
      // The next step is due as soon as this one ends, which is the worst case.
      const due = sleep(TTL_MS * 0.5);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, TTL_MS * 0.55);
      await due;
      // node-redis writes its commands only at the end of a turn. After a step there, timers run before answers are read.
      await setImmediate();
    }
    await sleep(200);
    test.expect(leases.map((lease) => lease.isHeld())).toEqual([true, true, true]);
  },
);
