import { follow, pollUntil, type RealServer, startSentinel } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { untilReplicated } from "../../adapters/masters.ts";
import {
  ask,
  connect,
  connectClient,
  expectPause,
  fillMemory,
  readInfo,
  startServer,
  startVersion,
  stopAfter,
  untilAnswered,
  useLock,
  VERSIONS,
} from "./setup.ts";

const allowWrites = (server: RealServer) =>
  server.command("CONFIG", "SET", "replica-read-only", "no");

async function makeWritableReplica(context: TestContext, server: RealServer): Promise<RealServer> {
  await allowWrites(server);
  await follow(server, await startServer(context));
  return server;
}

describe.concurrent.each(kindsWith("server"))("$kind", ({ open }) => {
  it("a writable replica grants locks after a reconnection", async (context) => {
    const replica = await makeWritableReplica(context, await startServer(context));
    const redlock = await connectClient(context, open(directly(replica)));
    await useLock(redlock);
    // Only a connection that has lasted for a second makes the next one doubt its server.
    const usedMs = performance.now();
    await pollUntil(
      "the connection has lasted",
      async () => (await useLock(redlock)) > usedMs + 1_500,
    );
    await replica.command("CLIENT", "KILL", "TYPE", "normal");
    context.expect(await ask(redlock, "a")).toBe("granted");
  });
});

it.concurrent.for(VERSIONS)(
  "a writable replica of %s is checked for eviction",
  async (version, context) => {
    const replica = await startVersion(context, version);
    await allowWrites(replica);
    await follow(replica, await startVersion(context, version));
    await fillMemory(replica, "volatile-ttl");
    context.expect(await ask(connect(context, replica), "a")).toBe("full");
  },
);

it.concurrent("a master that restarts as a writable replica pauses, and then grants locks", async (context) => {
  const master = await startServer(context);
  const server = await startServer(context, {
    args: ["--replica-read-only", "no", "--replicaof", master.host, `${master.port}`],
  });
  await server.command("REPLICAOF", "NO", "ONE");
  const redlock = connect(context, server);
  const usedMs = await useLock(redlock);
  await server.restart();
  await expectPause(context, redlock, { server, usedMs });
});

describe.concurrent.each(kindsWith("sentinel"))("$kind", ({ open }) => {
  it("a node leaves a demoted master that accepts writes, and pauses on the new one", async (context) => {
    const { servers, sentinel } = await stopAfter(context, startSentinel());
    const [master, replica] = servers;
    await Promise.all(servers.map(allowWrites));
    const ports = { ...directly(master), sentinel: sentinel.port };
    const redlock = await connectClient(context, open(ports));
    await untilReplicated(master, replica);
    await useLock(redlock);
    await sentinel.command("SENTINEL", "FAILOVER", "main");
    await pollUntil("Sentinel names the new master", async () => {
      const address = await sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main");
      return String(address).endsWith(`,${replica.port}`);
    });
    // Sentinel would do the same, but only after several seconds.
    await master.command("REPLICAOF", replica.host, `${replica.port}`);
    await master.command("CLIENT", "KILL", "TYPE", "normal");
    context.expect(await readInfo(master, "role")).toBe("slave");
    // node-redis stays with the old master until Sentinel announces the end of the failover.
    const tryLock = () => untilAnswered(() => redlock.tryUsing("a", () => {}));
    await context.expect.poll(tryLock, { timeout: 30_000 }).toBe("quarantined");
  });
});
