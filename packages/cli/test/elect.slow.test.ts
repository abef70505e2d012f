import { afterAll, beforeAll, expect, it } from "vitest";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startRedlatch } from "./start-redlatch.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

it("elect runs the command on one candidate, and on the next one when that ends", async () => {
  const elect = (owner: string) => {
    const command = ["sh", "-c", "echo term $REDLATCH_TERM; exec sleep 60"];
    return startRedlatch(
      ["elect", "-v", "job", "--owner", owner, "--", ...command],
      locks.environment,
    );
  };
  const observer = startRedlatch(["elect", "job", "--observe", "--json"], locks.environment);
  await observer.hears(/("leader":null)/);
  const first = elect("first");
  const firstTerm = Number(await first.hears(/term (\d+)/));
  const second = elect("second");
  await observer.hears(/("leader":"first")/);
  await expect.poll(() => second.said.stderr).toBe('redlatch: waiting for "job"\n');
  first.child.kill("SIGTERM");
  expect(await first.closed).toEqual([143, null]);
  expect(first.said.stderr).toMatch(/acquired "job".*\n.*elected for "job".*\n.*released "job"\n/);
  expect(Number(await second.hears(/term (\d+)/))).toBeGreaterThan(firstTerm);
  await observer.hears(/("leader":"second")/);
  for (const { child } of [second, observer]) child.kill("SIGINT");
  expect(await second.closed).toEqual([null, "SIGINT"]);
  expect(await observer.closed).toEqual([130, null]);
  const lines = observer.said.stdout.trim().split("\n");
  expect(JSON.parse(lines[1]!)).toEqual({ leader: "first", term: firstTerm });
});

it("elect exits with the code of its command if only the release finds the term lost", async () => {
  const command = ["sh", "-c", "trap 'exit 3' USR2; echo pid $$; while sleep 0.1; do :; done"];
  const args = ["elect", "--ttl", "5m", "report", "--", ...command];
  const { said, hears, closed } = startRedlatch(args, locks.environment);
  const pid = Number(await hears(/pid (\d+)/));
  for (const server of locks.servers) await server.flush();
  process.kill(pid, "SIGUSR2");
  expect(await closed).toEqual([3, null]);
  expect(said.stderr).toBe("");
});
