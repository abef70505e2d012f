import { behindTwemproxy, type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import {
  type Companion,
  type ServerPool,
  startServers,
  startTwemproxy,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";

/** Long enough for a busy machine. */
const PATIENT: RedlockOptions = { ttlMs: 30_000, nodeTimeoutMs: 5_000 };

/** Enough to fall on every shard. */
const RESOURCES = Array.from({ length: 20 }, (_, index) => `invoice:${index * 7_919}`);

let pool: ServerPool;
let proxy: Companion;
const closings: (() => unknown)[] = [];

const drivers = {
  ioredis(keyPrefix = ""): RedisNode {
    const options = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;
    const client = new Redis(proxy.url, { ...options, keyPrefix });
    closings.push(() => client.disconnect());
    return ioredisNode(client);
  },
  "node-redis"(): RedisNode {
    const client = createClient({
      url: proxy.url,
      RESP: 2,
      disableClientInfo: true,
    });
    closings.push(() => client.destroy());
    const node = nodeRedisNode(client);
    client.connect().catch(() => {});
    return node;
  },
};

describe("twemproxy in front of three shards", () => {
  beforeAll(async () => {
    pool = await startServers(3);
    proxy = await startTwemproxy(pool.servers);
  });
  afterAll(async () => {
    await proxy?.stop();
    await pool?.stop();
  });
  afterEach(async () => {
    for (const close of closings.splice(0)) await close();
    await Promise.all(pool.servers.map((server) => server.flush()));
  });

  /** The keys of each server, without the list of nodes, which stays. */
  const keys = () =>
    Promise.all(
      pool.servers.map(async (server) => {
        const all = (await server.command("KEYS", "*")) as string[];
        return all.filter((key) => !key.startsWith("node-list:"));
      }),
    );

  it.each([
    ["", "{shop}:busy"],
    ["app:", "busy"],
    ["{app}:", "busy"],
  ])("with the client's keyPrefix %j, a waiter for %s stands in line", async (keyPrefix, name) => {
    const make = () => new Redlock([behindTwemproxy(drivers.ioredis(keyPrefix))], PATIENT);
    const [ours, theirs] = [make(), make()];
    const lease = await ours.acquire(name);
    const turn = theirs.using(name, { waitMs: 30_000 }, () => {});
    await expect.poll(() => ours.inspect(name)).toMatchObject({ waiters: 1 });
    await lease.release();
    await turn;
  });

  describe.each(Object.entries(drivers))("over %s", (_, connect) => {
    function make(options?: RedlockOptions): Redlock {
      const redlock = new Redlock([behindTwemproxy(connect())], { ...PATIENT, ...options });
      closings.push(() => redlock.close({ graceMs: 0 }));
      return redlock;
    }

    it("twemproxy is one node: the holder of a lock on any shard excludes others, extends it and releases it", async () => {
      const [ours, theirs] = [make(), make()];
      const leases = await Promise.all(RESOURCES.map((resource) => ours.acquire(resource)));
      expect((await keys()).every(({ length }) => length > 0)).toBe(true);
      for (const resource of RESOURCES) expect(await theirs.tryAcquire(resource)).toBeNull();
      await Promise.all(leases.map((lease) => lease.extend(40_000)));
      expect(await theirs.inspect(RESOURCES[0]!)).toMatchObject({ verdict: "held" });
      expect(new Set(await Promise.all(leases.map((lease) => lease.release())))).toEqual(
        new Set(["released"]),
      );
      expect((await keys()).flat()).toEqual([]);
    });

    it("a waiting call gets the lock after its release, without a subscription", async () => {
      const [ours, theirs] = [make(), make()];
      const lease = await ours.acquire("busy");
      const waiting = theirs.acquire("busy", { waitMs: 30_000 });
      await new Promise<void>((resolve) => {
        theirs.on("waiting", () => resolve());
      });
      await lease.release();
      expect((await waiting).isHeld()).toBe(true);
    });

    it("a fence is kept beside its lock, so that fencing tokens increase", async () => {
      const [ours, theirs] = [make({ fencing: true }), make({ fencing: true })];
      for (const resource of RESOURCES.slice(0, 5)) {
        const tokens: (number | undefined)[] = [];
        for (const redlock of [ours, theirs, ours]) {
          const lease = await redlock.acquire(resource);
          tokens.push(lease.fencingToken);
          const [shard] = (await keys()).filter((held) => held.includes(`lock:${resource}`));
          expect(shard).toContain(`fence-4b6a:lock:${resource}`);
          await lease.release();
        }
        expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => Number(a) - Number(b)));
      }
    });

    it("several resources in one lease are refused, with the reason", async () => {
      const ours = make();
      const fault = /lock one resource per lease$/;
      for (const options of [{}, { fencing: true }]) {
        await expect(ours.tryAcquire(["a", "b"], options)).rejects.toMatchObject({
          code: "QUORUM_UNREACHABLE",
          message: expect.stringMatching(fault),
        });
      }
      expect((await keys()).flat()).toEqual([]);
    });

    it("two clients could hold one resource if several resources were not refused (the trap)", async () => {
      const [ours, theirs] = [new Redlock([connect()], PATIENT), make()];
      const lease = await ours.acquire(RESOURCES);
      const granted = await Promise.all(RESOURCES.map((resource) => theirs.tryAcquire(resource)));
      expect(granted.some((second) => second?.isHeld() && lease.isHeld())).toBe(true);
      await ours.close({ graceMs: 0 });
    });
  });
});
