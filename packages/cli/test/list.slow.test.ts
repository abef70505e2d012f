import { ReadWriteLock, Redlock, Semaphore } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { serverConnection, tcpProxy } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
  const { redlock } = locks;
  const by = (owner: string) => ({ owner, ttlMs: 600_000 });
  await redlock.acquire("job\n[1]", by("\x1bworker"));
  await new Semaphore(redlock, "api", 1).acquire(by("caller"));
  for (const owner of ["reader", "reader"])
    await new ReadWriteLock(redlock, "data").read.acquire(by(owner));
  await locks.servers[2]!.command("SET", "lock:rest", `${"t".repeat(22)}:lonely`, "PX", "600000");
});
afterAll(() => locks?.stop());

const list = (...args: string[]) =>
  runRedlatch(locks.environment["REDLATCH_NODES"]!, "list", ...args);

async function listJson(...args: string[]) {
  const { ended, stdout } = callRedlatch(`list --json ${args.join(" ")}`, locks.environment);
  await ended;
  return JSON.parse(stdout());
}

it("list shows each kind of lock, merged over the servers", async () => {
  const left = expect.stringMatching(/^\d+m/);
  const { stdout } = await list();
  expect(
    stdout
      .trimEnd()
      .split("\n")
      .map((line) => line.split(/ {2,}/)),
  ).toEqual([
    ["NAME", "KIND", "HOLDER", "LEFT", "WAITERS"],
    ["data", "shared", "reader", left, "0"],
    ["data", "shared", "reader", left, "0"],
    ["job\\u000a[1]", "lock", "\\u001bworker", left, "0"],
    ["rest", "lock", "lonely (no majority)", left, "0"],
    ["{api}#0", "permit", "caller", left, "0"],
  ]);
});

it.each([
  ["data", "data"],
  ["api", "api", "--permits=1"],
  ["{api}#0", "api", "--permits=1"],
])("list counts the waiters of %s", async (pattern, ...args) => {
  const { child, closed } = startRedlatch(
    ["run", "-w", "1m", ...args, "--", "true"],
    locks.environment,
  );
  await expect.poll(() => listJson(pattern!)).toMatchObject({ locks: [{ waiters: 1 }] });
  child.kill();
  await closed;
});

it.each(["", "app:", "{app}:"])(
  "list shows no line of waiters as a lock if the client has the keyPrefix %j",
  async (keyPrefix) => {
    const [server] = locks.servers;
    const client = new Redis(server!.url, { keyPrefix });
    onTestFinished(() => client.disconnect());
    const options = { nodeTimeoutMs: 10_000, waitMs: 60_000, ttlMs: 60_000 };
    const create = () =>
      new Redlock([ioredisNode(client)], { ...options, onNodeListMismatch: "ignore" });
    const [holder, waiter] = [create(), create()];
    const names = ["mail", "{shop}:mail"];
    for (const name of names) {
      await holder.acquire(name);
      waiter.acquire(name).catch(() => {});
      await expect.poll(() => holder.inspect(name)).toMatchObject({ waiters: 1 });
    }
    const url = `${server!.url}?keyPrefix=${encodeURIComponent(keyPrefix)}`;
    const { stdout } = await runRedlatch(url, "list", "--json", "*mail*");
    expect(JSON.parse(stdout).locks).toMatchObject(
      names.map((resource) => ({ resource, waiters: 1 })),
    );
    for (const redlock of [waiter, holder]) await redlock.close({ graceMs: 0 });
  },
);

it.each(["", "app:"])(
  "list neither shows nor counts the key that tests for one server under two names, with the keyPrefix %j",
  async (keyPrefix) => {
    const server = locks.servers[0]!;
    await using secondName = await tcpProxy(server);
    const nodes = [server, secondName, locks.servers[1]!].map(({ url }) => {
      const client = new Redis(url, { keyPrefix });
      onTestFinished(() => client.disconnect());
      return ioredisNode(client);
    });
    const options = { nodeTimeoutMs: 10_000, ttlMs: 60_000, onNodeListMismatch: "ignore" } as const;
    const redlock = new Redlock(nodes, options);
    redlock.on("nodeFailed", () => {});
    await redlock.using("twice", async () => {
      await expect.poll(() => server.command("KEYS", `${keyPrefix}lock:twice:*`)).toHaveLength(1);
      const url = `${server.url}?keyPrefix=${keyPrefix}`;
      const { stdout } = await runRedlatch(url, "list", "--json", "--limit=1", "twice*");
      expect(JSON.parse(stdout)).toMatchObject({
        locks: [{ resource: "twice" }],
        truncated: false,
      });
    });
    await redlock.close();
  },
);

it("list shows another library's lock whose name ends like a test key", async () => {
  const resource = `cart:${"c".repeat(22)}`;
  for (const server of locks.servers)
    await server.command("SET", `lock:${resource}`, "1", "PX", "600000");
  expect(await listJson("cart*")).toMatchObject({ locks: [{ resource }] });
});

it("list finds the locks behind a key prefix that looks like a pattern", async () => {
  for (const server of locks.servers)
    await server.command("SET", "[shop]:mail", `${"t".repeat(22)}:mailer`, "PX", "600000");
  const environment = { ...locks.environment, REDLATCH_KEY_PREFIX: "[shop]:" };
  const { text } = await callRedlatch("list", environment).ended;
  expect(text).toMatch(/^mail +lock +mailer/m);
});

it("list takes a pattern, and says if it has reached its limit", async () => {
  expect(await listJson("j*[?]")).toMatchObject({
    locks: [{ resource: "job\n[1]" }],
    truncated: false,
  });
  expect((await list("at")).stdout).toBe(
    'no locks match the pattern with the key prefix "lock:"\n',
  );
  expect(await listJson("--limit", "2")).toMatchObject({ locks: { length: 2 }, truncated: true });
});

it.each(["node-list:a", "order:line{3}", `session:${"s".repeat(22)}`])(
  "list does not take the lock %s for another key",
  async (name) => {
    await locks.redlock.using(name, async () => {
      expect(await listJson(name)).toMatchObject({ locks: [{ resource: name }] });
    });
  },
);

it("list shows a long name and a long owner in full, and pads other rows to only 60 characters", async () => {
  const [name, owner] = ["n".repeat(2_000), "o".repeat(200)];
  const { stdout } = await locks.redlock.using(name, { owner }, () => list());
  expect(stdout).toContain(`\n${name}  lock    ${owner}  `);
  expect(stdout).toMatch(/^data {58}shared {2}reader {56}\d/m);
});

it("list finds a lock among a million other keys", async () => {
  const fill = "for i = 1, 20000 do redis.call('SET', ARGV[1] .. ':' .. i, '') end";
  // On a busy machine, a batch can take longer than `command` waits.
  const connection = await serverConnection(locks.servers[2]!, 60_000);
  onTestFinished(connection.end);
  for (let batch = 0; batch < 50; batch++) {
    expect(await connection.send([["EVAL", fill, "0", `${batch}`]])).toEqual([null]);
  }
  expect(await listJson("rest")).toMatchObject({ locks: [{ resource: "rest" }], truncated: false });
});

it("list exits with 69 if a majority denies SCAN", async () => {
  for (const server of locks.servers.slice(1))
    await server.command("ACL", "SETUSER", "default", "-scan");
  expect(await list()).toMatchObject({ code: 69, stderr: expect.stringContaining("NOPERM") });
});
