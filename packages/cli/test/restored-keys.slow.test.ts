import { setTimeout as sleep } from "node:timers/promises";
import { processState, type RealServer, startServers } from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { DEAF_COMMAND } from "./deaf-jobs.ts";
import { startRedlatch } from "./start-redlatch.ts";

/** The first extension is due after minutes, and the grace period also lasts that long. */
const LONG_TTL = ["--ttl", "10m", "--grace", "3m"];
const PROMPTLY = { timeout: 10_000 };

/** Starts a command under a lock, and then restarts the server. */
async function restartUnderCommand(
  test: TestContext,
  {
    name = "run",
    guard = "",
    persistence = "none",
  }: { name?: string; guard?: string; persistence?: "none" | "aof-always" } = {},
) {
  const pool = await startServers(1, { persistence });
  test.onTestFinished(() => pool.stop());
  const server = pool.servers[0] as RealServer;
  const environment = { REDLATCH_NODES: server.url, REDLATCH_RESTART_GUARD: guard };
  const holder = startRedlatch([name, ...LONG_TTL, "job", "--", ...DEAF_COMMAND], environment);
  test.onTestFinished(() => void holder.child.kill("SIGKILL"));
  const pid = Number(await holder.hears(/pid (\d+)/));
  await server.restart();
  return { server, holder, pid };
}

it.concurrent("after a restart without data, run stops its command long before the next extension, and leaves no lock", async (test) => {
  const { server, holder, pid } = await restartUnderCommand(test);
  await test.expect.poll(() => processState(pid), PROMPTLY).toBe("gone");
  test.expect(await holder.closed).toEqual([70, null]);
  test.expect(holder.said.stderr).toContain("stopped the command");
  test.expect(await server.command("EXISTS", "lock:job")).toBe(0);
});

it.concurrent.for(["run", "elect"])(
  "after a restart without data, %s kills its command without waiting for --grace",
  async (name, test) => {
    const { holder, pid } = await restartUnderCommand(test, { name });
    await test.expect.poll(() => processState(pid), PROMPTLY).toBe("gone");
    test.expect(await holder.closed).toEqual([70, null]);
  },
);

it.concurrent.for([
  { when: "the server has kept its data", persistence: "aof-always" },
  { when: "REDLATCH_RESTART_GUARD is off", guard: "off" },
] as const)("a restart does not stop the command of run if $when", async (options, test) => {
  const { server, holder, pid } = await restartUnderCommand(test, options);
  await sleep(3_000);
  test.expect(processState(pid)).toBe("running");
  test.expect(holder.said.stderr).toBe("");
  test.expect(await server.command("EXISTS", "lock:job")).toBe("guard" in options ? 0 : 1);
});
