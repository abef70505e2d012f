import { setTimeout as sleep } from "node:timers/promises";
import { it } from "vitest";
import { EXTENDED_TTL_MS, hold } from "../server-check/holder.ts";
import { connect, startServer } from "../server-check/setup.ts";

/** By then, a lock that got its last extension in the default grace period has expired. */
const PAST_GRACE_MS = 5_000 + EXTENDED_TTL_MS;

it.concurrent.for([
  { server: "is healthy", restarts: false, error: undefined },
  { server: "restarts without data", restarts: true, error: "LEASE_LOST" },
])(
  "close keeps others away from work that ignores its signal, if the server $server",
  async ({ restarts, error }, context) => {
    const { expect } = context;
    const server = await startServer(context);
    const redlock = connect(context, server);
    const work = await hold(context, redlock, "a", { ttlMs: EXTENDED_TTL_MS });

    const closing = redlock.close().then(() => "closed");
    if (restarts) await server.restart();
    expect(await Promise.race([closing, sleep(PAST_GRACE_MS, "waits")])).toBe("waits");
    expect(await connect(context, server).tryAcquire("a")).toBeNull();

    const outcome = work.finish();
    await closing;
    expect(await server.command("EXISTS", "lock:a")).toBe(0);
    expect(Object(await outcome).code).toBe(error);
  },
);
