import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { type RealServer, startServers, startTwemproxy, tcpProxy } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { expect, it, onTestFinished, vi } from "vitest";

const LEASES = 600;
const TTL_MS = 6_000;
const SOON = { timeout: 20_000 };

/** Twemproxy refuses the commands that ioredis sends by default. */
const FOR_PROXY = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;

function connectIoredis(url: string, options = {}): RedisNode {
  const client = new Redis(url, options).on("error", () => {});
  onTestFinished(() => client.disconnect());
  return ioredisNode(client);
}

function connectNodeRedis(url: string): RedisNode {
  const client = createClient({ url }).on("error", () => {});
  onTestFinished(() => client.destroy());
  const node = nodeRedisNode(client);
  client.connect().catch(() => {});
  return node;
}

/** Holds many locks, and waits until each has been extended twice. */
async function holdMany(nodes: RedisNode[], options?: RedlockOptions) {
  const redlock = new Redlock(nodes, { ttlMs: TTL_MS, nodeTimeoutMs: 3_000, ...options });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  await redlock.using("first", () => {});
  const errors: Error[] = [];
  redlock.on("error", (error) => errors.push(error));
  let extensions = 0;
  redlock.on("extended", () => extensions++);
  const untilExtended = async (times: number): Promise<void> => {
    const wanted = extensions + times * LEASES;
    await expect.poll(() => extensions, SOON).toBeGreaterThanOrEqual(wanted);
  };
  const names = Array.from({ length: LEASES }, (_, index) => `${index * 7_919}:session`);
  const leases = await Promise.all(names.map((name) => redlock.acquire(name)));
  // A lease that is garbage-collected is no longer extended.
  onTestFinished(() => void leases.splice(0));
  await untilExtended(2);
  return { redlock, leases, errors, untilExtended };
}

async function countCalls(server: RealServer, command: string): Promise<number> {
  const statistics = String(await server.command("INFO", "commandstats"));
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(statistics)?.[1] ?? 0);
}

const countHeld = (leases: readonly Lease[]): number =>
  leases.filter((lease) => lease.isHeld()).length;

it.each([
  ["ioredis with a keyPrefix", (url: string) => connectIoredis(url, { keyPrefix: "app:" })],
  ["node-redis", connectNodeRedis],
])(
  "over %s, beats keep many locks with few commands, also if one of three servers dies",
  async (_, connect) => {
    await using pool = await startServers(3);
    const nodes = pool.servers.map(({ url }) => connect(url));
    const { leases, errors, untilExtended } = await holdMany(nodes, { owner: "Zoë's job" });
    const server = pool.servers[0]!;
    await server.command("CONFIG", "RESETSTAT");
    await untilExtended(1);
    expect(errors).toEqual([]);
    await pool.servers[2]!.kill();
    await untilExtended(2);
    expect(await countCalls(server, "mget")).toBeGreaterThan(0);
    expect(await countCalls(server, "evalsha")).toBeLessThan(LEASES / 10);
    expect(countHeld(leases)).toBe(LEASES);
  },
);

it.each([
  ["app", ">secret", "app:secret@"],
  ["default", "nopass", ""],
])(
  "an ACL without MGET for the user %s refuses only the first beats, and does no other harm",
  async (user, password, login) => {
    await using pool = await startServers(1);
    const server = pool.servers[0]!;
    await server.command("ACL", "SETUSER", user, "on", password, "~*", "&*", "+@all", "-mget");
    const warn = vi.spyOn(console, "warn");
    onTestFinished(() => warn.mockRestore());
    const node = connectIoredis(`redis://${login}${server.host}:${server.port}`);
    const { leases, errors, untilExtended } = await holdMany([node]);
    expect(String(await server.command("ACL", "LOG"))).toContain("mget");
    await server.command("ACL", "LOG", "RESET");
    await untilExtended(2);
    expect(await server.command("ACL", "LOG")).toEqual([]);
    expect([countHeld(leases), errors, warn.mock.calls]).toEqual([LEASES, [], []]);
    expect(node.ordered).toBe(true);
  },
);

it("behind a twemproxy that nobody has declared, all locks stay on their own shards", async () => {
  await using pool = await startServers(2);
  const proxy = await startTwemproxy(pool.servers);
  onTestFinished(() => proxy.stop());
  const { leases, errors, untilExtended } = await holdMany([connectIoredis(proxy.url, FOR_PROXY)]);
  await untilExtended(2);
  expect([countHeld(leases), errors]).toEqual([LEASES, []]);
});

it("if a twemproxy that nobody has declared gets another shard, no lease outlives its moved key", async () => {
  await using pool = await startServers(2);
  const small = await startTwemproxy(pool.servers.slice(0, 1));
  const large = await startTwemproxy(pool.servers);
  const target = { host: small.host, port: small.port };
  const address = await tcpProxy(target);
  onTestFinished(
    async () => void (await Promise.all([small, large, address].map((one) => one.stop()))),
  );
  const { leases } = await holdMany([connectIoredis(address.url, FOR_PROXY)], {
    restartGuard: false,
  });
  expect(await countCalls(pool.servers[0]!, "mget")).toBeGreaterThan(0);
  target.port = large.port;
  address.cut();
  await sleep(TTL_MS + 1_000);

  const observer = new Redis(large.url, FOR_PROXY);
  onTestFinished(() => observer.disconnect());
  const held = leases.filter((lease) => lease.isHeld());
  const values = await observer.mget(held.map(({ resources }) => `lock:${resources[0]}`));
  expect(values).toEqual(held.map(({ token }) => token));
  expect(held.length).toBeLessThan(LEASES);
});

it("the keys of work that beats extend come back after a restart without data", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  const { redlock, untilExtended } = await holdMany([connectIoredis(server.url)]);
  const { promise: work, resolve: finish } = Promise.withResolvers<void>();
  const using = redlock.using("work", () => work);
  await untilExtended(1);
  await server.kill();
  await server.restart();
  await expect.poll(() => server.command("EXISTS", "lock:work"), SOON).toBe(1);
  finish();
  await expect(using).rejects.toMatchObject({ code: "LEASE_LOST" });
});
