import type { RedisNode, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  follow,
  pollUntil,
  type RealServer,
  startCluster,
  startSentinel,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { Redis, type RedisOptions } from "ioredis";
import { describe, it, type TestContext } from "vitest";
import { MUTEX_REPAIR } from "../../../../../packages/core/src/lua/scripts.generated.ts";
import { directly, kindsWith, type OpenClient } from "../../adapters/client-kinds.ts";
import { cutReplicas, untilReplicated } from "../../adapters/masters.ts";
import { EXTENDED_TTL_MS, expectKeyBack, hold, PROMPTLY } from "./holder.ts";
import {
  ask,
  connect,
  createNode,
  lockOver,
  readRefusal,
  startServer,
  startVersion,
  stopAfter,
} from "./setup.ts";

const NOTICE = "lock:returning-holders:line%7Bnotice%7D";
/** The first row of the manual's table of permissions. */
const COMMANDS = "+evalsha +eval +get +set +del +pttl +pexpire +select +info".split(" ");

/** Holds the lock `a`. After a restart, its key stays away until the returned function is called. */
async function holdSlowly(context: TestContext, node: RedisNode, ttlMs = 600_000) {
  const { promise: resumed, resolve: resume } = Promise.withResolvers<void>();
  const send: RedisNode["send"] = async (command, options) => {
    if (command[1] === MUTEX_REPAIR.lua) await resumed;
    return node.send(command, options);
  };
  await hold(context, lockOver(context, [Object.create(node, { send: { value: send } })]), "a", {
    ttlMs,
  });
  return resume;
}

async function openNode({ onTestFinished }: TestContext, client: OpenClient): Promise<RedisNode> {
  onTestFinished(client.close);
  const node = client.createNode();
  await client.ready;
  return node;
}

function openIoredis(
  { onTestFinished }: TestContext,
  server: RealServer,
  options: Pick<RedisOptions, "username" | "password" | "keyPrefix">,
) {
  const client = new Redis(server.url, { enableReadyCheck: false, ...options });
  onTestFinished(() => client.disconnect());
  return ioredisNode(client);
}

const untilNoticeIsOn = (server: RealServer, key = NOTICE) =>
  pollUntil("the server has the notice", () => server.command("GET", key));

/** The newcomer is refused until the holder resumes, and then finds the lock held and others free. */
async function expectWait({ expect }: TestContext, newcomer: Redlock, resume: () => void) {
  expect((await readRefusal(newcomer)).error.message).toContain("returning holders");
  resume();
  await expect.poll(() => ask(newcomer, "b"), PROMPTLY).toBe("granted");
  expect(await ask(newcomer, "a")).toBe("held");
}

/** The rules are arguments of the server, so that they survive its restart. */
const startWithUser = (context: TestContext, ...keys: string[]) =>
  startServer(context, { args: ["--user", "app", "on", ">secret", ...COMMANDS, ...keys] });
const LOGIN = { username: "app", password: "secret" };

describe.concurrent("the return notice", () => {
  it.for(kindsWith("server", "pool").filter(({ isNewest }) => isNewest))(
    "over $kind, a new process waits until a slow holder has put its key back",
    async ({ open }, context) => {
      const server = await startServer(context);
      const node = await openNode(context, open(directly(server)));
      // A pool notices the restart at an extension.
      const resume = await holdSlowly(context, node, 2 * EXTENDED_TTL_MS);
      await server.restart();
      await untilNoticeIsOn(server);
      const newcomer = lockOver(context, [await openNode(context, open(directly(server)))]);
      await expectWait(context, newcomer, resume);
    },
  );

  it("on Redis 6, a new process waits until a slow holder has put its key back", async (context) => {
    const server = await startVersion(context, "redis-6");
    const resume = await holdSlowly(context, createNode(context, server));
    await server.restart();
    await untilNoticeIsOn(server);
    await expectWait(context, connect(context, server), resume);
  });

  it("the notice works with the manual's ACL and a client's own keyPrefix", async (context) => {
    const server = await startWithUser(context, "~app:lock:*");
    const open = () => openIoredis(context, server, { ...LOGIN, keyPrefix: "app:" });
    const resume = await holdSlowly(context, open());
    await server.restart();
    await untilNoticeIsOn(server, `app:${NOTICE}`);
    await expectWait(context, lockOver(context, [open()]), resume);
  });

  it("with an ACL that forbids the notice, locks still work, pause and come back", async (context) => {
    const server = await startWithUser(context, "~lock:a*");
    const start = () => lockOver(context, [openIoredis(context, server, LOGIN)]);
    const holder = start();
    const work = await hold(context, holder);
    await server.restart();
    await expectKeyBack(context, server, work.held);
    context.expect(await ask(holder, "a2")).toBe("quarantined");
    context.expect(await ask(start(), "a2")).toBe("granted");
  });

  it("on a Cluster of one node behind a plain client, locks work and come back without a notice", async (context) => {
    const server = (await stopAfter(context, startCluster(1))).servers[0]!;
    const work = await hold(context, connect(context, server));
    await server.restart();
    await expectKeyBack(context, server, work.held);
    context.expect(await ask(connect(context, server), "b")).toBe("granted");
    context.expect(await server.command("INFO", "commandstats")).not.toContain("cmdstat_del");
  });

  it("after a plain promotion, a new process waits for a holder that has reached the new master", async (context) => {
    const { servers } = await stopAfter(context, startServers(2));
    const [master, replica] = servers as [RealServer, RealServer];
    await follow(replica, master);
    await replica.command("REPLICAOF", "NO", "ONE");
    const target = { host: master.host, port: master.port };
    await using address = await tcpProxy(target);
    const resume = await holdSlowly(context, createNode(context, address));
    target.port = replica.port;
    await master.kill();
    await untilNoticeIsOn(replica);
    await expectWait(context, connect(context, replica), resume);
  });

  it.for(kindsWith("sentinel").filter(({ isNewest }) => isNewest))(
    "after a failover of $kind, a new process waits for a holder that has reached the new master",
    async ({ open }, context) => {
      const { servers, sentinel } = await stopAfter(context, startSentinel());
      const [master, replica] = servers;
      await untilReplicated(master, replica);
      await cutReplicas(master);
      const client = open({ ...directly(master), sentinel: sentinel.port });
      const resume = await holdSlowly(
        context,
        await openNode(context, client),
        2 * EXTENDED_TTL_MS,
      );
      await sentinel.command("SENTINEL", "FAILOVER", "main");
      await pollUntil("Sentinel names the new master", async () => {
        const address = await sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main");
        return String(address).endsWith(`,${replica.port}`);
      });
      await master.kill();
      await untilNoticeIsOn(replica);
      await expectWait(context, connect(context, replica), resume);
    },
  );
});
