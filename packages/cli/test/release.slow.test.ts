import { Semaphore } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startBrokenServer } from "./start-broken-server.ts";
import { startRedlatch } from "./start-redlatch.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

const release = (...args: string[]) => startRedlatch(["release", ...args], locks.environment);
const verdict = async (resource: string) => (await locks.redlock.inspect(resource)).verdict;

it("release with a token releases only the lock of the holder who has it", async () => {
  const lease = await locks.redlock.acquire("job", { owner: "alice", ttlMs: 600_000 });
  const stale = release("job", "--token", "another");
  expect(await stale.closed).toEqual([1, null]);
  expect(stale.said.stdout).toBe("");
  expect(stale.said.stderr).toContain("not released: the holder has another token");
  expect(await verdict("job")).toBe("held");
  const right = release("job", "--token", `${lease.token}\r`);
  expect(await right.closed).toEqual([0, null]);
  expect(right.said.stdout).toBe('released "job"\n');
  expect(right.said.stderr).toContain('"job" is held by alice');
  expect(await verdict("job")).toBe("free");
});

it("release asks in a terminal, and does nothing without a yes", async () => {
  await locks.redlock.acquire("asked", { owner: "alice", ttlMs: 600_000 });
  const answer = async (text: string) => {
    const { child, hears, closed } = startRedlatch(["release", "asked"], locks.environment, {
      terminal: true,
    });
    await hears(/held by (alice).*Release the lock\? \[y\/N\]/s);
    child.stdin?.write(text);
    return (await closed)[0];
  };
  expect(await answer("\n")).toBe(1);
  expect(await answer("\x04")).toBe(1);
  expect(await answer("\x03")).toBe(130);
  expect(await verdict("asked")).toBe("held");
  expect(await answer("y\n")).toBe(0);
  expect(await verdict("asked")).toBe("free");
});

it("release without a terminal needs a token or --force, which deletes any key", async () => {
  for (const server of locks.servers) await server.command("SET", "lock:job", "no lock");
  const guessed = release("job", "--token", "any");
  expect(await guessed.closed).toEqual([1, null]);
  expect(guessed.said.stderr).toContain("not released: the key has no token");
  const [careful, forced] = [release("job"), release("job", "--force")];
  expect(await careful.closed).toEqual([64, null]);
  expect(careful.said.stderr).toContain("--token TOKEN, which redlatch status shows, or --force");
  expect(await forced.closed).toEqual([0, null]);
  await pollUntil("the key is gone", async () => (await verdict("job")) === "free");
});

it("release --force deletes a key that is left on one server of three, although the lock is free", async () => {
  const server = locks.servers[0]!;
  await server.command("SET", "lock:leftover", "no lock");
  expect(await verdict("leftover")).toBe("free");
  const { said, closed } = release("leftover", "--force");
  expect(await closed, said.stderr).toEqual([0, null]);
  await expect.poll(() => server.command("EXISTS", "lock:leftover")).toBe(0);
});

it("release asks for the name of one permit if the name is that of a semaphore", async () => {
  const lease = await new Semaphore(locks.redlock, "api", 3).acquire({ ttlMs: 600_000 });
  const [permit] = lease.resources as [string];
  const all = release("api", "--force");
  expect(await all.closed).toEqual([1, null]);
  expect(all.said.stdout).toBe("");
  expect(all.said.stderr).toContain(`not released: name one permit, such as "${permit}"`);
  expect(await verdict(permit)).toBe("held");
  const one = release(permit, "--token", lease.token);
  expect(await one.closed).toEqual([0, null]);
  expect(await verdict(permit)).toBe("free");
});

it("release exits with 69 if too few servers answer", async () => {
  await using broken = await startBrokenServer();
  const environment = { REDLATCH_NODES: broken.url };
  const { said, closed } = startRedlatch(["release", "job", "--force"], environment);
  expect(await closed).toEqual([69, null]);
  expect(said.stdout).toBe("");
  expect(said.stderr).toMatch(/ fails: not connected.*error: too few servers answered/s);
});

it("release does not claim to have released a lock that did not exist", async () => {
  const { said, closed } = release("missing", "--force");
  expect(await closed).toEqual([0, null]);
  expect(said.stdout).toBe('nobody held "missing"\n');
});

it("release with a token works under a restart guard of less than two seconds", async () => {
  // The command restores the lease with a TTL of two seconds, unless the guard allows less.
  const lease = await locks.redlock.acquire("guarded", { ttlMs: 600_000 });
  const environment = { ...locks.environment, REDLATCH_RESTART_GUARD: "1900ms" };
  const { closed, said } = startRedlatch(
    ["release", "guarded", "--token", lease.token],
    environment,
  );
  expect(await closed, said.stderr).toEqual([0, null]);
  expect(await verdict("guarded")).toBe("free");
});
