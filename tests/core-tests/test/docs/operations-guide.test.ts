import { readFileSync } from "node:fs";
import {
  CounterElection,
  Election,
  forget,
  once,
  ReadWriteLock,
  type RedisNode,
  Redlock,
  Semaphore,
} from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { pollUntil, type RealServer, requireProgram, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { callRedlatch } from "../../../../packages/cli/test/call-redlatch.ts";

const guide = readFileSync(new URL("../../../../docs/operations.md", import.meta.url), "utf8");
const [, section = ""] = guide.split("## Permissions (ACL)");

/** What the table of permissions says for one purpose: ACL rules. */
function rulesFor(purpose: string): string[] {
  const row = section.split("\n").find((line) => line.startsWith(`| ${purpose} `)) ?? "";
  expect(row, `the row "${purpose}"`).toBeTruthy();
  const [, , ...cells] = row.split("|");
  return cells.flatMap((cell) => cell.replaceAll("`", " ").split(" ")).filter(Boolean);
}

/** The rules in the table, and in the text around it. */
const ALL_RULES = section.split("\n## ")[0]!.match(/(?<=[` ])[+~&][^` ]+/g)!;

/** Long enough for a busy machine. */
const PATIENT = { ttlMs: 30_000, nodeTimeoutMs: 5_000 };

const locks = (node: RedisNode, options = {}) => new Redlock([node], { ...PATIENT, ...options });

const USES: Readonly<Record<string, (node: RedisNode) => Promise<unknown>>> = {
  async locks(node) {
    const redlock = locks(node);
    await redlock.using("a", (lease) => lease.extend());
    await redlock.inspect("a");
    return redlock.forceRelease("a");
  },
  async "and to compare the servers"(node) {
    await locks(node).using("a", () => {});
    const key = "node-list:lock:";
    const options = { key, signal: new AbortController().signal };
    return pollUntil("the list is stored", () => node.send(["GET", key], options));
  },
  async "and for wake-ups"(node) {
    const redlock = locks(node);
    const lease = await redlock.acquire("a");
    return new Promise((resolve, reject) => {
      node.subscribe?.("lock:a", () => resolve("told")).then(() => lease.release(), reject);
    });
  },
  async "and for over 500 held locks"(node) {
    const send = vi.spyOn(node, "send");
    const redlock = locks(node, { ttlMs: 6_000 });
    const acquire = (_: unknown, index: number) => redlock.acquire(`many:${index}`);
    const leases = await Promise.all(Array.from({ length: 600 }, acquire));
    const findMget = () => send.mock.calls.findIndex(([[name]]) => name === "MGET");
    await pollUntil("there is a beat", () => findMget() >= 0);
    expect(await send.mock.results[findMget()]!.value).not.toContain(null);
    await Promise.all(leases.map((lease) => lease.release()));
  },
  "and for `fencing`": (node) => locks(node, { fencing: true }).using("a", () => "held"),
  async "and for `once`"(node) {
    const redlock = locks(node);
    for (const ran of [true, false])
      expect(await once(redlock, "a", { keepMs: 60_000 }, () => 1)).toEqual({ value: 1, ran });
    await forget(redlock, "a");
    await once(redlock, "a", { keepMs: 60_000 }, () => 2);
    const key = "result-00gd0:tombstone-044xi:lock:once:a";
    expect(guide).toContain(key.replace(/a$/, "<key>"));
    const options = { key, signal: new AbortController().signal };
    expect(await node.send(["GET", key], options)).toMatch(/^\d+ 0 $/);
  },
  async "locks and semaphores"(node) {
    const semaphore = new Semaphore(locks(node), "a", 2);
    await semaphore.using((lease) => lease.extend());
    await semaphore.inspect();
    return semaphore.forceRelease();
  },
  async "and for `ReadWriteLock`"(node) {
    const lock = new ReadWriteLock(locks(node), "a");
    await lock.read.using(async (lease) => {
      await lease.extend();
      await lock.inspect();
      // This writer waits for the reader, and says so.
      await lock.write.acquire({ waitMs: 50 }).catch(() => {});
    });
    return lock.write.using(() => "held");
  },
  async "and for `restartGuard`"(node) {
    const redlock = locks(node, { restartGuard: { maxTtlMs: 30_000 } });
    await redlock.trustNodes();
    return redlock.using("a", () => "held");
  },
  "and for `Election`": (node) => lead(new Election(locks(node), "a")),
  "`CounterElection` by itself": (node) =>
    lead(new CounterElection(node, "a", { nodeTimeoutMs: 5_000, officeDelayMs: 0 })),
};

/** Leads once, and sees itself lead. */
async function lead(election: Election | CounterElection): Promise<void> {
  const failure = new Promise<never>((_, reject) => {
    election.on("error", ({ error }) => reject(error));
  });
  const term = election.run(
    async () => {
      expect(await election.leader()).toMatchObject({ candidateId: election.candidateId });
    },
    { once: true },
  );
  await Promise.race([term, failure]);
}

const omitChannels = (rules: string[]) => rules.filter((rule) => !rule.startsWith("&"));

describe.each([
  { name: "Redis 6, without the & patterns", program: "redis-6", adapt: omitChannels },
  {
    name: "Redis 6.2, after resetchannels",
    program: "redis-6",
    adapt: (rules: string[]) => ["resetchannels", ...rules],
  },
  { name: "the default server", program: "redis-server", adapt: (rules: string[]) => rules },
  { name: "Redis 8", program: "redis-8", adapt: (rules: string[]) => rules },
] as const)("on $name", ({ program, adapt }) => {
  let server: RealServer;
  let stop: () => Promise<unknown>;

  beforeAll(async () => {
    const pool = await startServers(1, { program: requireProgram(program) });
    [server] = pool.servers as [RealServer];
    stop = () => pool.stop();
  });
  afterAll(() => stop());

  const addUser = (user: string, rules: string[]) =>
    server.command("ACL", "SETUSER", user, "on", ">secret", ...adapt(rules));

  it("the server accepts every rule that the guide prints", async () => {
    expect(await addUser("all", ALL_RULES)).toBe("OK");
  });

  it("the rules that doctor suggests for wake-ups work, and it says what to leave out on Redis 6", async () => {
    await addUser("polling", rulesFor("locks"));
    const REDIS_URL = `redis://polling:secret@${server.host}:${server.port}`;
    const examine = async () =>
      (await callRedlatch("doctor --only wake-ups", { REDIS_URL }).ended).text;
    const advice = /needs (.*) \(leave out the & pattern .* on Redis 6\)/;
    const report = await examine();
    expect(report).toMatch(advice);
    await addUser("polling", advice.exec(report)![1]!.split(" "));
    expect(await examine()).toMatch(/^ok +wake-ups$/m);
  });

  it.each(Object.entries(USES))(
    "the permissions of the guide are enough for this use: %s",
    async (purpose, use) => {
      const rules = [...(purpose.startsWith("and") ? rulesFor("locks") : []), ...rulesFor(purpose)];
      const user = `user-${Object.keys(USES).indexOf(purpose)}`;
      await addUser(user, rules);
      // The check is the driver's own wish, and takes INFO.
      const url = `redis://${user}:secret@${server.host}:${server.port}`;
      const client = new Redis(url, { enableReadyCheck: false });
      onTestFinished(() => client.disconnect());
      await use(ioredisNode(client));
    },
  );

  it("the permissions of the guide are enough for a URL with a database number, whose locks are then in that database", async () => {
    await addUser("numbered", rulesFor("locks"));
    const connect = (login: string): Redis => {
      const url = `redis://${login}${server.host}:${server.port}/1`;
      const client = new Redis(url, { enableReadyCheck: false });
      onTestFinished(() => client.disconnect());
      return client;
    };
    const lease = await locks(ioredisNode(connect("numbered:secret@"))).acquire("numbered");
    expect(await connect("").exists("lock:numbered")).toBe(1);
    await lease.release();
  });
});

it("control: Redis 6 rejects the & patterns, as the guide warns", async () => {
  expect(section.replaceAll("\n", " ")).toContain("On Redis 6, leave out the `&` patterns");
  await using pool = await startServers(1, { program: requireProgram("redis-6") });
  const added = pool.servers[0]!.command("ACL", "SETUSER", "all", ...ALL_RULES);
  await expect(added).rejects.toThrow("&lock:*");
});
