import { setImmediate } from "node:timers/promises";
import {
  behindTwemproxy,
  extendByOwner,
  once,
  releaseByOwner,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { outcome, tcpProxy } from "@redlatch/test-servers";
import { upstashNode } from "@redlatch/upstash";
import { Redis as Upstash } from "@upstash/redis";
import { Cluster, Redis } from "ioredis";
import { createClient, createSentinel } from "redis";
import { describe, expect, it } from "vitest";
import { adapters, asApp, clientsAndPools, send, startServer } from "./clients.ts";
import { countCalls, cutReplicas, lockOver, startPair } from "./masters.ts";

/** Its replicas get two seconds, which is enough on a busy machine. */
const PATIENT = { minReplicas: 1, timeoutMs: 5_000 };
/** For tests in which no replica answers. */
const HASTY = { minReplicas: 1, timeoutMs: 50 };

const UNACKNOWLEDGED = {
  code: "QUORUM_UNREACHABLE",
  message: expect.stringContaining("0 of 1 replicas"),
};

const connect = clientsAndPools[0]!.connect;

it("the replica has a lock, its extension and its fence when the call returns, over every driver", async () => {
  const { master, replica } = await startPair();
  for (const { driver, connect } of clientsAndPools) {
    const redlock = lockOver(connect(master.url, PATIENT), { fencing: true });
    await redlock.inspect(driver);
    await replica.hang();
    const acquiring = redlock.acquire(driver);
    await expect.poll(() => master.command("EXISTS", `lock:${driver}`)).toBe(1);
    expect(await Promise.race([acquiring, master.command("PING")])).toBe("PONG");
    await replica.resume();
    const lease = await acquiring;
    await lease.extend(600_000);
    expect(await replica.command("PTTL", `lock:${driver}`)).toBeGreaterThan(60_000);
    expect(await replica.command("GET", `fence-4b6a:lock:${driver}`)).toBe(`${lease.fencingToken}`);
    expect(await lease.release()).toBe("released");
  }
});

it("the replica has the result of each call by owner when that call returns", async () => {
  const { master, replica } = await startPair();
  const redlock = lockOver(connect(master.url, PATIENT));
  const options = { owner: "tab", ttlMs: 60_000 };
  const read = (server: typeof master) => server.command("GET", "lock:a");
  await redlock.inspect("a");
  for (const call of [tryAcquireOrExtendByOwner, extendByOwner]) {
    const before = await read(master);
    await replica.hang();
    const calling = call(redlock, "a", options);
    await expect.poll(() => read(master)).not.toBe(before);
    expect(await Promise.race([calling, master.command("PING")])).toBe("PONG");
    await replica.resume();
    expect(await calling).toBe(true);
    expect(await read(replica)).toBe(await read(master));
  }
  expect(await releaseByOwner(redlock, "a", options)).toBe("released");
  expect(await read(replica)).toBeNull();
});

describe.each(clientsAndPools)("$driver", ({ connect }) => {
  it("an acquisition that no replica acknowledges fails, names the replicas and is undone", async () => {
    const server = await startServer();
    const redlock = lockOver(connect(server.url, HASTY));
    await expect(redlock.tryAcquire("a")).rejects.toMatchObject({
      ...UNACKNOWLEDGED,
      votes: [{ cause: { hasRun: true } }],
    });
    await expect.poll(() => server.command("KEYS", "lock:*")).toEqual([]);
  });
});

describe.each(adapters)("$driver", ({ open }) => {
  it("the scripts of one tick share one WAIT, and those that it blocks share the next", async () => {
    const server = await startServer();
    const node = open(asApp(server)).createNode({ minReplicas: 1 });
    await send(node, ["GET", "a"]);
    // Otherwise the connections that look for a better server would send WAIT, too.
    await server.command("ACL", "SETUSER", "app", "resetpass", ">new");
    const run = () => outcome(send(node, ["EVAL", "return 1", "1", "a"]), 30_000);
    await Promise.all(Array.from({ length: 64 }, run));
    expect(await countCalls(server, "wait")).toBe(1);
    const spread: Promise<unknown>[] = [];
    const startMs = performance.now();
    for (let tick = 0; tick < 64; tick++) {
      spread.push(run());
      await setImmediate();
    }
    const waitsWhileSending = Math.ceil((performance.now() - startMs) / 200);
    await Promise.all(spread);
    expect(await countCalls(server, "wait")).toBeLessThanOrEqual(1 + waitsWhileSending + 1);
  });

  it("a reply does not count if its connection is lost before the replica has acknowledged it", async () => {
    const { master, replica } = await startPair();
    await using proxy = await tcpProxy(master);
    const node = open(proxy.url).createNode({ minReplicas: 1, timeoutMs: 60_000 });
    await replica.hang();
    const reply = outcome(
      send(node, ["EVAL", "return redis.call('INCR', KEYS[1])", "1", "n"]),
      30_000,
    );
    await expect.poll(() => master.command("INFO", "clients")).toContain("blocked_clients:1");
    proxy.cut();
    await replica.resume();
    expect(await reply).toMatchObject({ isConnectionLost: true });
    expect(await countCalls(master, "wait")).toBeLessThanOrEqual(1);
  });

  it("locks do not fall back on the user's connection, which WAIT would block", async () => {
    const server = await startServer();
    const client = open(server.url, true);
    await client.ready;
    await client.call("AUTH", "app", "old");
    await server.command("ACL", "SETUSER", "default", "off");
    const script = ["EVAL", "return 1", "1", "a"] as const;
    expect(await send(client.createNode(), [...script])).toBe(1);
    await expect(send(client.createNode(HASTY), [...script])).rejects.toThrow(/NOAUTH|NOPERM/);
  });
});

it("a failed extension leaves the keys and the old deadline", async () => {
  const { master } = await startPair();
  const lease = await lockOver(connect(master.url, { minReplicas: 1 })).acquire("a");
  const { deadline } = lease;
  await cutReplicas(master);
  await expect(lease.extend(600_000)).rejects.toMatchObject(UNACKNOWLEDGED);
  expect(lease.isHeld()).toBe(true);
  expect(lease.deadline).toBe(deadline);
  expect(await master.command("GET", "lock:a")).toBe(lease.token);
});

it("calls by owner that no replica acknowledges fail, and leave the owner its key", async () => {
  const { master } = await startPair();
  const redlock = lockOver(connect(master.url, { minReplicas: 1 }));
  const options = { owner: "tab", ttlMs: 60_000 };
  expect(await tryAcquireOrExtendByOwner(redlock, "a", options)).toBe(true);
  await cutReplicas(master);
  for (const call of [extendByOwner, tryAcquireOrExtendByOwner])
    await expect(call(redlock, "a", options)).rejects.toMatchObject(UNACKNOWLEDGED);
  // This waits for the undo of the failed attempt.
  await redlock.close();
  expect(await master.command("GET", "lock:a")).toMatch(/:tab$/);
});

it("a reply that reports another connection's write counts only if a replica has that write", async () => {
  const { master, replica } = await startPair();
  const [careless, careful] = [
    lockOver(connect(master.url)),
    lockOver(connect(master.url, { minReplicas: 1 }), { waitMs: 0 }),
  ];
  await careful.using("warm-up", { waitMs: 10_000 }, () => {});
  await replica.hang();
  const lease = await careless.acquire("a");
  await once(careless, "token", { keepMs: 60_000 }, () => "unreplicated");
  const handle = lease.handOver();
  await expect(careful.restore(handle)).rejects.toMatchObject(UNACKNOWLEDGED);
  await expect(once(careful, "token", { keepMs: 60_000 }, () => "")).rejects.toMatchObject(
    UNACKNOWLEDGED,
  );
  await expect(new Semaphore(careful, "s", 2).tryAcquire()).rejects.toMatchObject(UNACKNOWLEDGED);
  await replica.resume();
  await expect.poll(() => careful.restore(handle).then((restored) => restored.isHeld())).toBe(true);
});

it("a vote names the replicas even if its timeout is shorter than the WAIT", async () => {
  const node = connect((await startServer()).url, { minReplicas: 1, timeoutMs: 5_000 });
  await send(node, ["GET", "a"]);
  const redlock = lockOver(node, { nodeTimeoutMs: 200 });
  await expect(redlock.tryAcquire("a")).rejects.toThrow(
    /no answer within \d+ ms: WAIT for the replicas/,
  );
});

it("the permissions for locks and +wait are enough, and the error names what is missing", async () => {
  const { master } = await startPair();
  const permissions = "+evalsha +eval +get +set +del +pttl +pexpire +select ~lock:*".split(" ");
  await master.command("ACL", "SETUSER", "app", "on", ">old", ...permissions);
  const redlock = lockOver(adapters[2]!.open(asApp(master)).createNode(PATIENT));
  await expect(redlock.tryAcquire("a")).rejects.toThrow("allow +wait");
  await master.command("ACL", "SETUSER", "app", "+wait");
  expect(await redlock.using("a", () => "done")).toBe("done");
});

it("a node without the option is not blocked by the WAIT of another node of its client", async () => {
  const server = await startServer();
  const client = adapters[0]!.open(server.url);
  send(client.createNode({ minReplicas: 1, timeoutMs: 600_000 }), [
    "EVAL",
    "return 1",
    "1",
    "a",
  ]).catch(() => {});
  await expect.poll(() => server.command("INFO", "clients")).toContain("blocked_clients:1");
  expect(await lockOver(client.createNode({ minReplicas: 0 })).using("b", () => "done")).toBe(
    "done",
  );
});

it.each([-1, 1.5, Number.NaN, Infinity, "1", true])("a minReplicas of %o is refused", (value) => {
  const options = { minReplicas: value as number };
  const rule = "minReplicas must be a whole number";
  expect(() => ioredisNode(new Redis({ lazyConnect: true }), options)).toThrow(rule);
  expect(() => nodeRedisNode(createClient(), options)).toThrow(rule);
});

it("minReplicas is refused when the node is made, wherever it cannot work", () => {
  const hide = <Client extends object>(client: Client, member: string): Client =>
    Object.defineProperty(client, member, { value: undefined });
  const sentinel = createSentinel({
    name: "main",
    sentinelRootNodes: [{ host: "127.0.0.1", port: 1 }],
  });
  const cluster = new Cluster([{ host: "127.0.0.1", port: 1 }], { lazyConnect: true });
  const upstash = new Upstash({ url: "https://127.0.0.1:1", token: "token" });
  for (const create of [
    () => behindTwemproxy(nodeRedisNode(createClient(), HASTY)),
    () => upstashNode(upstash, HASTY),
    () => nodeRedisNode(hide(sentinel, "_execute"), HASTY),
    () => ioredisNode(hide(cluster, "slots"), HASTY),
  ])
    expect(create).toThrow(/^minReplicas does not work/);
});
