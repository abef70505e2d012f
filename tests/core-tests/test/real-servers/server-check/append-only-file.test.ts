import { setTimeout as sleep } from "node:timers/promises";
import { requireProgram, type ServerOptions, startServers } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import {
  ask,
  connect,
  connectAndRestart,
  connectClient,
  createNode,
  expectPause,
  HOLDERS_FIRST_MS,
  holdCutOff,
  lockOver,
  readRefusal,
  startServer,
  stopAfter,
  useLock,
  VERSIONS,
} from "./setup.ts";

const DURABLE: ServerOptions = { persistence: "aof-always" };

const startDurable = (context: TestContext, version: (typeof VERSIONS)[number]) =>
  startServer(context, { ...DURABLE, program: requireProgram(version) });

describe.concurrent.for(VERSIONS)("%s", (version) => {
  it("a server that has loaded its append-only file abstains only for the time of the holders", async (context) => {
    const { redlock } = await connectAndRestart(context, await startDurable(context, version));
    const { quarantinedMs } = await readRefusal(redlock);
    context.expect(quarantinedMs).toBeLessThanOrEqual(HOLDERS_FIRST_MS);
    await sleep(quarantinedMs + 50);
    context.expect(await ask(redlock, "a")).toBe("granted");
  });

  it("a server that starts on an empty disk has the whole pause", async (context) => {
    const server = await startDurable(context, version);
    const redlock = connect(context, server);
    const usedMs = await useLock(redlock);
    await server.restart({ disk: "empty" });
    await expectPause(context, redlock, { server, usedMs });
  });

  it("a server that has loaded a file that it had stopped writing has the whole pause", async (context) => {
    const server = await startDurable(context, version);
    await server.command("SET", "old", "data");
    await server.command("CONFIG", "SET", "appendonly", "no");
    const { redlock, usedMs } = await connectAndRestart(context, server);
    await expectPause(context, redlock, { server, usedMs });
  });
});

describe.concurrent("a restart from the append-only file", () => {
  it.for(kindsWith("server", "pool").filter(({ isNewest }) => isNewest))(
    "over $kind, new locks wait only for the time of the holders",
    async ({ open }, context) => {
      const server = await startServer(context, DURABLE);
      const redlock = await connectClient(context, open(directly(server)));
      await useLock(redlock);
      await server.restart();
      const { quarantinedMs } = await readRefusal(redlock);
      context.expect(quarantinedMs).toBeLessThanOrEqual(HOLDERS_FIRST_MS);
    },
  );

  it("the lock of a holder that is cut off stays taken", async (context) => {
    const server = await startServer(context, DURABLE);
    await holdCutOff(context, server, 60_000);
    const { redlock } = await connectAndRestart(context, server);
    await useLock(redlock, "b");
    context.expect(await ask(redlock, "a")).toBe("held");
  });

  it("a snapshot does not shorten the pause", async (context) => {
    const server = await startServer(context, { persistence: "rdb" });
    await server.command("SET", "old", "data");
    await server.command("SAVE");
    const { redlock, usedMs } = await connectAndRestart(context, server);
    await expectPause(context, redlock, { server, usedMs });
  });

  it("a rolling restart of three servers refuses no lock", async (context) => {
    const { servers } = await stopAfter(context, startServers(3, DURABLE));
    const redlock = lockOver(
      context,
      servers.map((server) => createNode(context, server)),
    );
    const readStates = async () => (await redlock.inspect("b")).nodes.map(({ state }) => state);
    await useLock(redlock);
    await readStates();
    for (const server of servers) {
      await server.restart();
      const isServerPaused = async () =>
        (await readStates())[servers.indexOf(server)] === "quarantined";
      await context.expect.poll(isServerPaused).toBe(true);
      context.expect(await redlock.tryUsing("a", () => {})).toMatchObject({ ran: true });
      await sleep(HOLDERS_FIRST_MS + 100);
    }
    context.expect(await readStates()).toEqual(["free", "free", "free"]);
  });
});
