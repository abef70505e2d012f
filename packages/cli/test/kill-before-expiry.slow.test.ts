import { Election } from "@redlatch/core";
import { processState, tcpProxy } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { DEAF_COMMAND, DEAF_JOB } from "./deaf-jobs.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startRedlatch } from "./start-redlatch.ts";
import { startScript } from "./start-script.ts";

/**
 * SIGKILL is due 100 ms plus the drift allowance before the keys expire. The allowance grows with the TTL, so a long
 * TTL lets these tests pass on a machine that stalls for a second. The tests in `supervision` check the exact time.
 */
const TTL_MS = 120_000;
/** Shorter than the sleep of `DEAF_JOB`, whose processes must not exit by themselves. */
const WAIT_MS = 240_000;

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers({ password: "s3cret" });
});
afterAll(() => locks?.stop());

/** Starts a command that ignores SIGTERM, and then disconnects `redlatch` from all servers. */
async function startAndDisconnect(subcommand: "run" | "elect", name: string) {
  const proxies = await Promise.all(locks.servers.map(tcpProxy));
  const urls = proxies.map(({ url }) => url.replace("//", "//:s3cret@"));
  const { said, hears, closed } = startRedlatch(
    [subcommand, "--ttl", `${TTL_MS}ms`, name, "--", ...DEAF_COMMAND],
    { REDIS_URLS: urls.join(",") },
  );
  const pid = Number(await hears(/pid (\d+)/));
  await Promise.all(proxies.map((proxy) => proxy.refuse()));
  return { pid, said, closed };
}

it.concurrent("run kills a command that ignores SIGTERM before another process can get the lock", async () => {
  const { pid, said, closed } = await startAndDisconnect("run", "job");
  const state = await locks.redlock.using("job", { waitMs: WAIT_MS }, () => processState(pid));
  expect(state).toBe("gone");
  expect(await closed).toEqual([70, null]);
  expect(said.stderr).toContain(
    'error: the lock on "job" could not be extended in time: stopped the command. The last extension failed: no quorum for "job"',
  );
  expect(said.stderr).not.toContain("s3cret");
  expect(said.stdout).toContain("SIGTERM came first");
});

it.concurrent("elect kills a command that ignores SIGTERM before another process can lead", async () => {
  const { pid, said, closed } = await startAndDisconnect("elect", "deaf");
  let state: string | undefined;
  // With the default retry period, the candidate could arrive seconds after the expiry, and miss a late kill.
  const next = new Election(locks.redlock, "deaf", { leaseMs: TTL_MS, retryPeriodMs: 500 });
  await next.run(
    () => {
      state = processState(pid);
    },
    { once: true },
  );
  expect(state).toBe("gone");
  expect(await closed).toEqual([70, null]);
  expect(said.stderr).toContain('error: the lock on "deaf" could not be extended in time');
});

it.concurrent("no part of a job outlives its lock if redlatch is stopped", async () => {
  const { name, pid, hears, ended } = startScript(
    `exec node "$CLI" run --ttl ${TTL_MS}ms -w 30s "$NAME" -- ./job`,
    DEAF_JOB,
    locks.environment,
  );
  const parts = (await hears(/^\d+ \d+ \d+$/m)).split(" ").map(Number);
  process.kill(pid, "SIGSTOP");
  const states = await locks.redlock
    .using(name, { waitMs: WAIT_MS }, () => parts.map(processState))
    .finally(() => process.kill(pid, "SIGCONT"));
  expect(states).toEqual(["gone", "gone", "gone"]);
  expect((await ended).status).toBe(70);
});
