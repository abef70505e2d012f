import {
  behindTwemproxy,
  type CallOptions,
  type FailedVote,
  isRedlockError,
  type Lease,
  type RedisNode,
  Redlock,
  type RedlockOptions,
  type Vote,
} from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  pollUntil,
  type RealServer,
  requireProgram,
  type ServerOptions,
  type ServerPool,
  startServers,
  startTwemproxy,
  tcpProxy,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import type { TestContext } from "vitest";
import type { ClientKind, OpenClient } from "../../adapters/client-kinds.ts";
import { socketNode } from "../../adapters/socket-driver.ts";
import { listLockWrites, startMonitor } from "./monitor.ts";

/** The longest pause. A test that looks for a pause, or for its absence, has this much time. */
export const LONGEST_PAUSE_MS = 10_000;
/** The TTL of calls that wait for the end of a pause. */
export const SHORT_TTL_MS = 2_000;
/** For how long a restarted server grants no new lock after it is ready, so that holders can put their keys back. */
export const HOLDERS_FIRST_MS = 2_000;

/** The servers besides the default one. */
export const VERSIONS = ["redis-6", "redis-8", "valkey"] as const;

export const unordered: Pick<ClientKind, "kind" | "open"> = {
  kind: "supervisedNode with ordered: false",
  open({ via }) {
    const node = socketNode(`redis://127.0.0.1:${via}`, { ordered: false });
    return { ready: Promise.resolve(), createNode: () => node, close: async () => node.close() };
  },
};

export async function stopAfter<Pool extends ServerPool>(
  { onTestFinished }: TestContext,
  starting: Promise<Pool>,
): Promise<Pool> {
  const pool = await starting;
  onTestFinished(() => pool.stop());
  return pool;
}

export async function startServer(
  context: TestContext,
  options?: ServerOptions,
): Promise<RealServer> {
  const { servers } = await stopAfter(context, startServers(1, options));
  return servers[0]!;
}

export const startVersion = (context: TestContext, version: (typeof VERSIONS)[number]) =>
  startServer(context, { program: requireProgram(version) });

/** The options leave both checks as they are by default. The TTL makes a pause as long as it can be. */
export function lockOver(
  { onTestFinished }: TestContext,
  nodes: readonly RedisNode[],
  options: RedlockOptions = {},
): Redlock {
  const redlock = new Redlock(nodes, { ttlMs: 60_000, nodeTimeoutMs: 5_000, ...options });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  return redlock;
}

/** Each node has its own client, so it knows as little about the others as another process would. */
export function createNode({ onTestFinished }: TestContext, { url }: { url: string }): RedisNode {
  const client = new Redis(url, { enableReadyCheck: false });
  onTestFinished(() => client.disconnect());
  return ioredisNode(client);
}

export const connect = (context: TestContext, server: { url: string }, options?: RedlockOptions) =>
  lockOver(context, [createNode(context, server)], options);

/** A process that holds a lock and then stays cut off, so that it cannot put its key back. */
export async function holdCutOff(
  context: TestContext,
  server: RealServer,
  ttlMs: number,
): Promise<Lease> {
  await using proxy = await tcpProxy(server);
  return await connect(context, proxy).acquire("a", { ttlMs });
}

export async function connectClient(
  context: TestContext,
  client: OpenClient,
  options?: RedlockOptions,
): Promise<Redlock> {
  context.onTestFinished(client.close);
  const node = client.createNode();
  await client.ready;
  return lockOver(context, [node], options);
}

/** Connects through twemproxy. `link` is the connection between the client and twemproxy. */
export async function startProxied(context: TestContext, count: number, options?: RedlockOptions) {
  const { servers } = await stopAfter(context, startServers(count));
  const twemproxy = await startTwemproxy(servers);
  const link = await tcpProxy(twemproxy);
  const greeting = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;
  const client = new Redis(link.url, greeting);
  context.onTestFinished(async () => {
    client.disconnect();
    await Promise.all([link.stop(), twemproxy.stop()]);
  });
  return {
    servers,
    link,
    redlock: lockOver(context, [behindTwemproxy(ioredisNode(client))], options),
  };
}

/** Takes and releases a lock. Returns a time at which the server still ran, by `performance.now()`. */
export async function useLock(redlock: Redlock, resource = "earlier"): Promise<number> {
  const startMs = performance.now();
  await redlock.using(resource, { waitMs: 30_000 }, () => {});
  return startMs;
}

/** Returns a process that has used the server shortly before its restart without data. */
export async function connectAndRestart(
  context: TestContext,
  server: RealServer,
  options?: RedlockOptions,
): Promise<{ redlock: Redlock; usedMs: number }> {
  const redlock = connect(context, server, options);
  const usedMs = await useLock(redlock);
  await server.restart();
  return { redlock, usedMs };
}

const isQuarantined = (vote: Vote): vote is FailedVote & { quarantinedMs: number } =>
  "quarantinedMs" in vote;

const isFull = (vote: Vote): boolean =>
  vote.outcome === "failed" && vote.cause.message.startsWith("the server is nearly full");

const listVotes = (error: unknown): readonly Vote[] =>
  isRedlockError(error, "QUORUM_UNREACHABLE") ? error.votes : [];

export type Answer = "granted" | "held" | "quarantined" | "full";

/** Makes one call. Throws its error unless that is the abstention of a node. */
export async function readAnswer(call: Promise<unknown>): Promise<Answer> {
  try {
    return (await call) ? "granted" : "held";
  } catch (error) {
    if (!isRedlockError(error, "QUORUM_UNREACHABLE")) throw error;
    if (error.votes.some(isQuarantined)) return "quarantined";
    if (error.reason === "full_server" && error.votes.some(isFull)) return "full";
    throw error;
  }
}

/** Repeats a call while its node is unreachable, and returns the first answer. */
export const untilAnswered = (call: () => Promise<unknown>): Promise<Answer> =>
  pollUntil("the node answers", () => readAnswer(call()), { intervalMs: 20 });

/** Tries a lock until the node answers. A lock that is granted is kept. */
export const ask = (redlock: Redlock, resource: string, options?: CallOptions): Promise<Answer> =>
  untilAnswered(() => redlock.tryAcquire(resource, options));

/** Tries a lock until the node abstains. Returns the error, and the time that it says the pause has left. */
export const readRefusal = (redlock: Redlock, resource = "a") =>
  pollUntil("a try is refused", async () => {
    const error = await redlock.tryAcquire(resource).catch((error) => error);
    const vote = listVotes(error).find(isQuarantined);
    return vote && { error: error as Error, quarantinedMs: vote.quarantinedMs };
  });

/** Waits for a lock with the short TTL. Returns when it was granted, by `performance.now()`. */
export async function waitForLock(redlock: Redlock, resource: string): Promise<number> {
  await redlock.acquire(resource, { ttlMs: SHORT_TTL_MS, waitMs: 30_000 });
  return performance.now();
}

export async function readInfo(server: RealServer, field: string): Promise<string | undefined> {
  const info = String(await server.command("INFO"));
  return new RegExp(`^${field}:(\\S+)`, "m").exec(info)?.[1];
}

export const untilMaster = (server: RealServer) =>
  pollUntil("the replica is promoted", async () => (await readInfo(server, "role")) === "master");

/** Sets `maxmemory` so that the server uses this share of it. */
export async function limitMemory(server: RealServer, share: number): Promise<void> {
  const usedBytes = Number(await readInfo(server, "used_memory"));
  const uncountedBytes = Number(await readInfo(server, "mem_not_counted_for_evict"));
  const limit = Math.round((usedBytes - uncountedBytes) / share);
  await server.command("CONFIG", "SET", "maxmemory", `${limit}`);
}

/** Beside a value of this size, connections and scripts change the used memory by less than a percent. */
const BALLAST_BYTES = 32_000_000;

/** Fills a server to a share of its `maxmemory`, with one key that never expires. In a Cluster, `tag` chooses its slot. */
export async function fillMemory(
  server: RealServer,
  policy: string,
  { share = 0.975, tag = "" } = {},
): Promise<void> {
  await server.command("SETRANGE", `{${tag}}ballast`, `${BALLAST_BYTES}`, "x");
  await server.command("CONFIG", "SET", "maxmemory-policy", policy);
  await limitMemory(server, share);
}

/** The server grants nothing and gets no key, until a lock from `usedMs` would have expired. */
export async function expectPause(
  context: TestContext,
  redlock: Redlock,
  { server, usedMs, resource = "a" }: { server: RealServer; usedMs: number; resource?: string },
): Promise<void> {
  const { expect } = context;
  const monitor = await startMonitor(context, server);
  expect(await ask(redlock, resource)).toBe("quarantined");
  // The time for holders alone would pass the other checks.
  const { quarantinedMs } = await readRefusal(redlock, resource);
  expect(performance.now() + quarantinedMs).toBeGreaterThan(usedMs + LONGEST_PAUSE_MS);
  expect(listLockWrites(await monitor.take())).toEqual([]);
  expect(await waitForLock(redlock, resource)).toBeGreaterThan(usedMs + SHORT_TTL_MS);
  expect(listLockWrites(await monitor.take())).not.toEqual([]);
}
