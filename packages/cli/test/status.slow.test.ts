import { ReadWriteLock, Semaphore } from "@redlatch/core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { verdictText } from "../src/lock-status/describe-status.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { countReads } from "./count-reads.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startBrokenServer } from "./start-broken-server.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

const status = (...args: string[]) => startRedlatch(["status", ...args], locks.environment);

it("status says who holds a lock, since when, how long, and whether that is expected", async () => {
  const beforeMs = Date.now();
  const options = { owner: "alice@host-a:4711", fencing: true, ttlMs: 50_000 };
  await locks.redlock.using("job", options, async (lease) => {
    const afterMs = Date.now();
    // The lease begins when a majority has answered.
    for (const server of locks.servers)
      await expect.poll(() => server.command("EXISTS", "lock:job")).toBe(1);
    const text = status("job", "--expect", "held");
    const json = status("job", "--json", "--expect", "free");
    expect(await text.closed).toEqual([0, null]);
    expect(text.said.stderr).toBe("");
    const { stdout } = text.said;
    expect(stdout).toMatch(/^"job" is held by alice@host-a:4711\n/);
    expect(stdout).toMatch(/ since \d{4}-.*Z, .*s ago\n +expires in [\d.]+s, unless/);
    expect(stdout).toContain(lease.token);
    for (const { port } of locks.servers) expect(stdout).toContain(`127.0.0.1:${port}  held by`);
    expect(await json.closed).toEqual([1, null]);
    const { resource, verdict, holder, nodes } = JSON.parse(json.said.stdout);
    expect({ resource, verdict }).toEqual({ resource: "job", verdict: "held" });
    expect(holder).toMatchObject({ owner: "alice@host-a:4711", token: lease.token });
    expect(holder.remainingMs).toBeGreaterThan(0);
    expect(Date.parse(holder.since)).toBeGreaterThanOrEqual(beforeMs - 1);
    expect(Date.parse(holder.since)).toBeLessThanOrEqual(afterMs);
    expect(nodes).toHaveLength(3);
  });
});

it("status does not take the time of an earlier holder for that of one without a fencing token", async () => {
  const first = await locks.redlock.acquire("mixed", { fencing: true, ttlMs: 10_000 });
  await first.release();
  await locks.redlock.using("mixed", { ttlMs: 50_000 }, async () => {
    const { said, closed } = status("mixed");
    expect(await closed).toEqual([0, null]);
    expect(said.stdout).toMatch(/ since unknown/);
  });
});

it("status says that a lock is free, after one search for permits", async () => {
  const readsBefore = await countReads(locks.servers[0]!);
  const { said, closed } = status("open", "--expect", "free");
  expect(await closed).toEqual([0, null]);
  expect(said.stdout).toMatch(/^"open" is free\n/);
  expect((await countReads(locks.servers[0]!)) - readsBefore).toBeLessThan(1_100);
});

it("status says who holds which permit of a semaphore", async () => {
  const semaphore = new Semaphore(locks.redlock, "api", 20);
  const alice = await semaphore.acquire({ owner: "alice", ttlMs: 50_000 });
  const bob = await semaphore.acquire({ owner: "bob", ttlMs: 50_000 });
  const [text, json] = [status("api", "--expect", "free"), status("api", "--json")];
  expect(await text.closed).toEqual([1, null]);
  const lines = text.said.stdout.trimEnd().split("\n");
  expect(lines.slice(3)).toEqual(['  key prefix "lock:"']);
  expect(lines[0]).toBe('"api" is a semaphore with 2 permits in use');
  expect(text.said.stdout).toMatch(
    new RegExp(`^  ${alice.resources[0]}  held by alice, expires in [\\d.]+s$`, "m"),
  );
  expect(text.said.stdout).toContain(`  ${bob.resources[0]}  held by bob, expires in`);
  expect(await json.closed).toEqual([0, null]);
  const { verdict, permits } = JSON.parse(json.said.stdout);
  expect(verdict).toBe("held");
  expect(permits).toContainEqual({
    resource: alice.resources[0],
    holder: { owner: "alice", token: alice.token, remainingMs: expect.any(Number) },
  });
  await Promise.all([alice.release(), bob.release()]);
});

it("status and watch count the waiters of a semaphore, whatever number of permits they have", async () => {
  const full = new Semaphore(locks.redlock, "full", 2);
  const leases = [await full.acquire({ ttlMs: 90_000 }), await full.acquire({ ttlMs: 90_000 })];
  const waiters = ["1", "2"].map((permits) =>
    startRedlatch(
      ["run", "-w", "1m", "--permits", permits, "full", "--", "true"],
      locks.environment,
    ),
  );
  const print = async (args: string) =>
    (await callRedlatch(`status ${args}`, locks.environment).ended).text;
  await expect.poll(() => print("full --json")).toContain('"waiters":2');
  const watch = startRedlatch(["watch", "--json", "full"], locks.environment);
  for (const text of await Promise.all([print("full"), print("{full}#1")]))
    expect(text).toContain("\n  2 waiting\n");
  expect(await watch.hears(/"waiters":(\d+)/)).toBe("2");
  watch.child.kill();
  await Promise.all(leases.map((lease) => lease.release()));
  await Promise.all([watch, ...waiters].map(({ closed }) => closed));
});

it("status counts a heavy waiter once, also for a free permit that it waits for", async () => {
  const lease = await new Semaphore(locks.redlock, "heavy", 1).acquire({ ttlMs: 90_000 });
  const waiter = new Semaphore(locks.redlock, "heavy", 3).acquire({ weight: 3, waitMs: 60_000 });
  const count = async (name: string) =>
    JSON.parse((await callRedlatch(`status --json ${name}`, locks.environment).ended).text).waiters;
  await expect.poll(() => count("heavy")).toBe(1);
  await expect.poll(() => count("{heavy}#2")).toBe(1);
  await lease.release();
  await (await waiter).release();
});

it("status says since when a lock is held that --min-hold keeps", async () => {
  const nodes = locks.environment["REDLATCH_NODES"]!;
  const beforeMs = Date.now();
  await runRedlatch(nodes, "run", "--min-hold", "10m", "cron", "--", "true");
  const { holder } = JSON.parse((await runRedlatch(nodes, "status", "cron", "--json")).stdout);
  expect(Date.parse(holder.since)).toBeGreaterThanOrEqual(beforeMs - 1);
  expect(holder.remainingMs).toBeGreaterThan(500_000);
  expect(holder.remainingMs).toBeLessThanOrEqual(600_000);
});

it.concurrent.each([
  [true, "  since unknown\n"],
  [false, "  since unknown, because it has no fencing token\n"],
])(
  "status is right about the token of a lock that minHoldMs keeps, with fencing %s",
  async (fencing, line) => {
    await locks.redlock.using(`kept-${fencing}`, { fencing, minHoldMs: 600_000 }, () => {});
    const { said, closed } = status(`kept-${fencing}`);
    await closed;
    expect(said.stdout).toContain(line);
  },
);

it("status names the readers of a read-write lock", async () => {
  const { read } = new ReadWriteLock(locks.redlock, "catalogue");
  const alice = await read.acquire({ owner: "alice", ttlMs: 50_000 });
  const bob = await read.acquire({ owner: "bob", ttlMs: 50_000 });
  const { said, closed } = status("catalogue", "--expect", "held");
  expect(await closed).toEqual([0, null]);
  expect(said.stdout).toMatch(/^"catalogue" is held by 2 readers\n/);
  for (const owner of ["alice", "bob"])
    expect(said.stdout).toMatch(new RegExp(`^  held by ${owner}, expires in [\\d.]+s$`, "m"));
  await Promise.all([alice.release(), bob.release()]);
});

it("status exits with 69 if too few servers answer, and says why", async () => {
  await using broken = await startBrokenServer();
  const { said, closed } = startRedlatch(["status", "job"], {
    REDLATCH_NODES: `${locks.servers[0]?.url},${broken.url}`,
  });
  expect(await closed).toEqual([69, null]);
  expect(said.stdout).toMatch(/^"job" may be free or held: too few servers answered\n/);
  expect(said.stdout).toMatch(/ fails: not connected/);
  expect(said.stderr).toBe("");
});

it("a holder's name cannot control the terminal", () => {
  const holder = { owner: "alice\n\x1b[2Jbob" };
  const text = verdictText({ resource: "job", verdict: "held", holder, waiters: 0, nodes: [] });
  expect(text).toBe('"job" is held by alice\\u000a\\u001b[2Jbob');
});

it("JSON cannot control the terminal, and keeps the name", async () => {
  const name = "\x9b2J\u202e";
  const { said, closed } = status("--json", name);
  await closed;
  expect(said.stdout).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(said.stdout).resource).toBe(name);
});

it("status does not call a semaphore free whose permit may be held", async () => {
  await using broken = await startBrokenServer();
  const [first, second] = locks.servers;
  await first!.command("SET", "lock:{doubt}#0", `${"t".repeat(22)}:alice`, "PX", "60000");
  const nodes = [first!.url, second!.url, broken.url].join();
  const { code, stdout } = await runRedlatch(nodes, "status", "doubt", "--expect", "free");
  expect(stdout).toContain("{doubt}#0  perhaps held by alice");
  expect(code).toBe(1);
});
