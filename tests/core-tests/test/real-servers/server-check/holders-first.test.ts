import { setTimeout as sleep } from "node:timers/promises";
import type { Redlock } from "@redlatch/core";
import { pollUntil, type RealServer } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { expectKeyBack, hold } from "./holder.ts";
import {
  ask,
  connect,
  connectClient,
  HOLDERS_FIRST_MS,
  LONGEST_PAUSE_MS,
  SHORT_TTL_MS,
  startServer,
  useLock,
  waitForLock,
} from "./setup.ts";
import { restartSlowly, saveSnapshot, slowLoading } from "./slow-loading.ts";

const kinds = kindsWith("server", "pool").filter(({ isNewest }) => isNewest);

/** After an outage or a loading of this length, the pause for the short TTL is over. */
const LONG_MS = SHORT_TTL_MS + 2_000;
/** What a busy machine may add to a wait. */
const SLACK_MS = 4_000;

async function startSlowLoader(context: TestContext, loadingMs = LONG_MS): Promise<RealServer> {
  const server = await startServer(context, slowLoading(loadingMs));
  await saveSnapshot(server);
  return server;
}

/** @param unreadyMs - The last time at which the server is known not to have been ready. */
function expectHoldersFirst({ expect }: TestContext, grantedMs: number, unreadyMs: number): void {
  expect(grantedMs - unreadyMs).toBeGreaterThan(HOLDERS_FIRST_MS);
  expect(grantedMs - unreadyMs).toBeLessThan(HOLDERS_FIRST_MS + SLACK_MS);
}

/** Asks often, so that no delay of its own can pass for the time of the holders. */
async function keepAsking(redlock: Redlock): Promise<number> {
  const take = () => redlock.tryAcquire("a", { ttlMs: SHORT_TTL_MS });
  await pollUntil("the lock is granted", take, { intervalMs: 50 });
  return performance.now();
}

describe.concurrent.each(kinds)("$kind", ({ open }) => {
  async function connectAndUse(context: TestContext, server: RealServer): Promise<Redlock> {
    const redlock = await connectClient(context, open(directly(server)));
    await useLock(redlock);
    return redlock;
  }

  it("after a long outage, a waiting process leaves the first 2 seconds to the holders", async (context) => {
    const server = await startServer(context);
    const redlock = await connectAndUse(context, server);
    await server.kill();
    const granting = keepAsking(redlock);
    await sleep(LONG_MS);
    const unreadyMs = performance.now();
    await server.restart();
    expectHoldersFirst(context, await granting, unreadyMs);
  });

  it("after a slow loading, a waiting process leaves the first 2 seconds to the holders", async (context) => {
    const server = await startSlowLoader(context);
    const redlock = await connectAndUse(context, server);
    await server.kill();
    const [grantedMs, unreadyMs] = await Promise.all([keepAsking(redlock), restartSlowly(server)]);
    expectHoldersFirst(context, grantedMs, unreadyMs);
  });

  it("after a slow loading, a process that was idle leaves the first 2 seconds to the holders", async (context) => {
    const server = await startSlowLoader(context);
    const redlock = await connectAndUse(context, server);
    const unreadyMs = await restartSlowly(server);
    expectHoldersFirst(context, await waitForLock(redlock, "a"), unreadyMs);
  });
});

describe.concurrent("long outages, and long after them", () => {
  it.for(kinds)(
    "over $kind, a process that was idle through an outage longer than any pause leaves the first 2 seconds to the holders",
    async ({ open }, context) => {
      const server = await startServer(context);
      const redlock = await connectClient(context, open(directly(server)));
      await useLock(redlock);
      await server.kill();
      await sleep(LONGEST_PAUSE_MS + 1_000);
      const unreadyMs = performance.now();
      await server.restart();
      expectHoldersFirst(context, await keepAsking(redlock), unreadyMs);
    },
  );

  it.for(kinds)(
    "over $kind, a process that was idle does not wait long after a restart that has loaded data",
    async ({ open }, context) => {
      const server = await startServer(context, { persistence: "aof-always" });
      const redlock = await connectClient(context, open(directly(server)));
      await useLock(redlock);
      await server.command("SET", "customer", "data");
      await server.restart();
      await sleep(LONGEST_PAUSE_MS + 3_000);
      context.expect(await ask(redlock, "a")).toBe("granted");
    },
  );

  // An idle `supervisedNode` does not reconnect, so it does not see the loading.
  it.for(kinds.filter(({ kind }) => kind !== "supervisedNode"))(
    "over $kind, a process that was idle through a loading longer than any pause leaves the first 2 seconds to the holders",
    async ({ open }, context) => {
      const server = await startSlowLoader(context, LONGEST_PAUSE_MS + 2_000);
      const redlock = await connectClient(context, open(directly(server)));
      await useLock(redlock);
      const unreadyMs = await restartSlowly(server);
      expectHoldersFirst(context, await keepAsking(redlock), unreadyMs);
    },
  );

  it("after a slow loading, a holder has its key back before a waiting process may take the lock", async (context) => {
    const server = await startSlowLoader(context);
    const rival = connect(context, server);
    await useLock(rival);
    const work = await hold(context, connect(context, server));
    let isGranted = false;
    const granting = keepAsking(rival).then(() => {
      isGranted = true;
    });
    await restartSlowly(server);
    await expectKeyBack(context, server, work.held);
    await sleep(HOLDERS_FIRST_MS + 500);
    context.expect(isGranted).toBe(false);
    await work.finish();
    await granting;
  });

  it("a process that starts after the loading does not wait for the holders, because it has seen no outage", async (context) => {
    const server = await startSlowLoader(context);
    await restartSlowly(server);
    context.expect(await ask(connect(context, server), "a")).toBe("granted");
  });
});
