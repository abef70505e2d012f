import { defineNode, type RedisNode, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, startCluster, startServers } from "@redlatch/test-servers";
import { Cluster, Redis } from "ioredis";
import { expect, it, onTestFinished } from "vitest";

/** What a client with the guard is told by its only node. */
async function findCause(node: RedisNode, keyPrefix = "lock:"): Promise<string> {
  const restartGuard = { maxTtlMs: 10_000 };
  const redlock = new Redlock([node], { restartGuard, keyPrefix, nodeTimeoutMs: 5_000 });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  const error = await redlock.tryAcquire("a").then(
    () => undefined,
    (reason) => reason,
  );
  const [vote] = error.votes;
  return vote.cause.message;
}

async function serverWith(...args: string[]): Promise<RealServer> {
  const pool = await startServers(1, { args });
  onTestFinished(() => pool.stop());
  return pool.servers[0] as RealServer;
}

function createNode(url: string): RedisNode {
  const client = new Redis(url);
  onTestFinished(() => client.disconnect());
  return ioredisNode(client);
}

it("the restart guard refuses a server whose ACL denies INFO, and says what to allow", async () => {
  const server = await serverWith();
  const rights = ["+@all", "-info", "~*", "&*"];
  await server.command("ACL", "SETUSER", "worker", "on", ">secret", ...rights);
  const node = createNode(`redis://worker:secret@127.0.0.1:${server.port}`);
  expect(await findCause(node)).toMatch(
    /^the restart guard needs a master that answers INFO.*ACL \+info/,
  );
});

it.each([
  ["allkeys-lru", /^the restart guard needs maxmemory-policy noeviction/],
  ["volatile-ttl", /^the restart guard needs maxmemory-policy noeviction/],
  ["noeviction", /^quarantined for/],
])(
  "the restart guard checks what the server does when its memory is full: %s",
  async (policy, cause) => {
    const server = await serverWith("--maxmemory", "64mb", "--maxmemory-policy", policy);
    expect(await findCause(createNode(server.url))).toMatch(cause);
  },
);

it("the restart guard accepts any eviction policy of a server without a memory limit", async () => {
  const server = await serverWith("--maxmemory-policy", "allkeys-lru");
  expect(await findCause(createNode(server.url))).toMatch(/^quarantined for/);
});

it("the restart guard refuses a Redis Cluster, even if lock and marker happen to be in one slot", async () => {
  const pool = await startCluster(3);
  onTestFinished(() => pool.stop());
  const client = new Cluster(pool.servers.map(({ host, port }) => ({ host, port })));
  onTestFinished(() => client.disconnect());
  for (const keyPrefix of ["lock:", "{lock}:"]) {
    expect(await findCause(ioredisNode(client), keyPrefix)).toMatch(
      /^the restart guard does not work on a Redis Cluster/,
    );
  }
});

it("the restart guard refuses a proxy that spreads keys over servers by a script's first key, as twemproxy does", async () => {
  const nodes = [await serverWith(), await serverWith()].map(({ url }) => createNode(url));
  const proxy = defineNode("proxy", (command, options) => {
    // Of EVAL and EVALSHA; the marker is on one server, the lock on the other.
    const isMarker = command[3]?.startsWith("restart-guard:");
    return (nodes[isMarker ? 0 : 1] as RedisNode).send(command, options);
  });
  expect(await findCause(proxy)).toMatch(/^the restart guard does not work on .* behind twemproxy/);
});

/** The error of a call that would wait for longer than the test may take. */
function waitUnderGuard(node: RedisNode, waitMs = 600_000): Promise<unknown> {
  const redlock = new Redlock([node], { restartGuard: { maxTtlMs: 10_000 }, nodeTimeoutMs: 5_000 });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  return redlock.acquire("a", { waitMs }).catch((error) => error);
}

it("a call under the restart guard does not wait for a server that evicts", async () => {
  const server = await serverWith("--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru");
  expect(await waitUnderGuard(createNode(server.url))).toMatchObject({ reason: "configuration" });
});

it("a call under the restart guard waits for a replica, which may become the master", async () => {
  const master = await serverWith();
  const replica = await serverWith("--replicaof", master.host, `${master.port}`);
  const startMs = performance.now();
  expect(await waitUnderGuard(createNode(replica.url), 500)).toMatchObject({ reason: "outage" });
  expect(performance.now() - startMs).toBeGreaterThan(450);
});

it("a call under the restart guard does not wait for a server that denies INFO", async () => {
  const server = await serverWith();
  await server.command("ACL", "SETUSER", "worker", "on", ">secret", "+@all", "-info", "~*", "&*");
  const node = createNode(`redis://worker:secret@127.0.0.1:${server.port}`);
  expect(await waitUnderGuard(node)).toMatchObject({ reason: "configuration" });
});
