import { setImmediate as nextTurn } from "node:timers/promises";
import { it } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { ask, connectClient, startServer, useLock } from "./setup.ts";

const CALLS = 10_000;
const CALLS_PER_TURN = 100;

it.for(kindsWith("server").filter(({ isNewest }) => isNewest))(
  "over $kind, 10,000 calls sleep through a pause, and then get their locks without a timeout",
  async ({ open }, context) => {
    const server = await startServer(context);
    const options = { ttlMs: 10_000, waitMs: 60_000, nodeTimeoutMs: undefined };
    const redlock = await connectClient(context, open(directly(server)), options);
    await useLock(redlock);
    await server.restart();
    context.expect(await ask(redlock, "a")).toBe("quarantined");
    let attempts = 0;
    let timeouts = 0;
    redlock.on("attempt", ({ votes: [vote] }) => {
      attempts++;
      if (vote?.outcome === "failed" && vote.reason === "timeout") timeouts++;
    });
    let sleeping = 0;
    redlock.on("waiting", () => sleeping++);

    const calls: Promise<void>[] = [];
    while (calls.length < CALLS) {
      calls.push(redlock.using(`wallet:${calls.length}`, () => {}));
      if (calls.length % CALLS_PER_TURN === 0) await nextTurn();
    }
    await Promise.all(calls);
    context.expect(sleeping).toBeGreaterThan(CALLS / 2);
    context.expect(attempts).toBeLessThan(2.2 * CALLS);
    context.expect(timeouts).toBe(0);
  },
);
