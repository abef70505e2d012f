import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { bunNode } from "@redlatch/bun";
import {
  follow,
  freePort,
  pollUntil,
  type RealServer,
  type ServerOptions,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it, type TestContext, vi } from "vitest";
import { consumer } from "../src/folders.ts";
import { type Remote, type RemoteServer, startRemote } from "../src/remote.ts";
import { bun } from "../src/runtimes.ts";

const PASSWORD = "hunter2";
const folder = mkdtempSync(join(tmpdir(), "redlatch-bun-"));
let remote: Remote;

beforeAll(() => {
  remote = startRemote(bun, "bun");
});
afterAll(() => {
  remote.kill();
  rmSync(folder, { recursive: true });
});

async function startServer({ onTestFinished }: TestContext, options?: ServerOptions) {
  const pool = await startServers(1, options);
  onTestFinished(() => pool.stop());
  return pool.servers[0]!;
}

/** The long timeout lets a slow machine report the real cause of a failure. */
const lockOver = (server: RemoteServer) =>
  remote.create([server], { ttlMs: 60_000, nodeTimeoutMs: 10_000, waitMs: 0 });

const failureOf = (call: Promise<unknown>): Promise<Error & { shown: string }> =>
  call.then(
    () => expect.unreachable("the call has succeeded"),
    (error) => error,
  );

const countCalls = async (server: RealServer, command: string): Promise<number> => {
  const statistics = `${await server.command("INFO", "commandstats")}`;
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(statistics)?.[1] ?? 0);
};

describe.concurrent("under Bun", () => {
  it("Bun ends neither an idle connection nor a slow command after its 10 seconds for connecting", async (context) => {
    const { url } = await startServer(context);
    const [idle, busy] = [await lockOver({ url }), await lockOver({ url })];
    const id = await idle.send("CLIENT", "ID");
    expect(await busy.send("BLPOP", "nothing", "11")).toBeNull();
    expect(await idle.send("CLIENT", "ID")).toBe(id);
  });

  it("a command whose reply was lost is rejected, and Bun neither reconnects nor resends it", async (context) => {
    const server = await startServer(context);
    await using proxy = await tcpProxy(server);
    const client = await lockOver({ url: proxy.url });
    await client.send("GET", "count");
    proxy.dropReplies(1);
    await expect(client.send("INCR", "count")).rejects.toThrow("not connected to");
    // Bun would reconnect after 50 ms.
    await sleep(500);
    expect(proxy.connections).toBe(0);
    expect(await client.send("GET", "count")).toBe("1");
  });

  it("commands keep their order, also around WAIT and those that Bun does not pipeline", async (context) => {
    const client = await lockOver({ url: (await startServer(context)).url });
    const between = [["WAIT", "1", "1"], ["INFO", "cpu"], ["SCRIPT", "LOAD", "return 1"], ["PING"]];
    const commands = Array.from({ length: 12 }, (_, round) => [
      ["EVAL", "return redis.call('INCR', KEYS[1])", "1", "count"],
      between[round % between.length]!,
      ["INCR", "count"],
      ["EVAL", "return redis.call('INCR', KEYS[1])", "1", "count", "x".repeat(100_000)],
    ]).flat();
    const replies = await client.sendAll(commands);
    const counts = replies.filter((_, index) => commands[index]!.includes("count"));
    expect(counts).toEqual(Array.from({ length: 36 }, (_, index) => index + 1));
    expect(await client.describe()).toMatchObject({ ordered: true, atMostOnce: true });
  });

  it("with minReplicas, a lock counts only when the replica has it", async (context) => {
    const [master, replica] = await Promise.all([startServer(context), startServer(context)]);
    await follow(replica, master);
    const client = await lockOver({
      url: master.url,
      options: { minReplicas: 1, timeoutMs: 2_000 },
    });
    expect(await client.describe()).toMatchObject({ minReplicas: 1, timeoutMs: 2_000 });
    // A new replica gets its first writes after up to a second.
    const token = await client.acquire("a", { waitMs: 30_000 });
    expect(await replica.command("GET", "lock:a")).toBe(token);
    await replica.hang();
    await expect(client.acquire("b")).rejects.toThrow("0 of 1 replicas");
  });

  it("locks are in the database of the URL", async (context) => {
    const server = await startServer(context, { password: "a/b#c" });
    await (await lockOver({ url: `${server.url}/3` })).acquire("a");
    expect(`${await server.command("INFO", "keyspace")}`.match(/db\d+/g)).toEqual(["db3"]);
  });

  it.for([
    { path: "/99", acl: [], cause: "DB index is out of range" },
    { path: "/3", acl: ["-select"], cause: "NOPERM" },
  ])("no script runs in database 0 if SELECT fails with $cause", async (how, context) => {
    const server = await startServer(context);
    await server.command("ACL", "SETUSER", "default", ...how.acl);
    const client = await lockOver({ url: server.url + how.path });
    await expect(client.acquire("a")).rejects.toThrow(how.cause);
    expect([await countCalls(server, "eval"), await countCalls(server, "evalsha")]).toEqual([0, 0]);
  });

  it("a user who may not PING can lock", async (context) => {
    const server = await startServer(context);
    await server.command("ACL", "SETUSER", "default", "-ping");
    const token = await (await lockOver({ url: server.url })).acquire("a");
    expect(await server.command("GET", "lock:a")).toBe(token);
  });

  it.for([
    { cause: "WRONGPASS", args: [] },
    { cause: "unknown command", args: ["--rename-command", "HELLO", ""] },
  ])("a login that fails with $cause says so, without the password", async (how, context) => {
    const server = await startServer(context, { args: how.args });
    // The default user needs no password, so a client that ignored the refusal could lock.
    const client = await lockOver({ url: `redis://me:${PASSWORD}@127.0.0.1:${server.port}` });
    const { message, shown } = await failureOf(client.acquire("a"));
    expect(message).toContain(how.cause);
    expect(shown + (await client.describe()).shown).not.toContain(PASSWORD);
    expect(await server.command("DBSIZE")).toBe(0);
  });

  it("a node locks over TLS and a socket, and says why a connection is refused", async (context) => {
    const [key, cert, socket] = ["key", "cert", "socket"].map((file) => join(folder, file));
    const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=cache -addext subjectAltName=DNS:cache.test`;
    const files = ["-keyout", key!, "-out", cert!];
    execFileSync("openssl", [...request.split(" "), ...files], { stdio: "ignore" });
    const port = await freePort();
    const tlsArgs = ["--tls-port", `${port}`, "--tls-cert-file", cert!, "--tls-key-file", key!];
    const args = [...tlsArgs, "--tls-auth-clients", "no", "--unixsocket", socket!];
    const server = await startServer(context, { args });
    const url = `rediss://127.0.0.1:${port}`;
    const tls = { ca: readFileSync(cert!, "utf8"), serverName: "cache.test" };
    for (const [resource, place] of Object.entries({
      tls: { url, options: { tls } },
      valkeys: { url: url.replace("rediss", "valkeys"), options: { tls } },
      socket: { url: `redis+unix://${socket}` },
    })) {
      const token = await (await lockOver(place)).acquire(resource);
      expect(await server.command("GET", `lock:${resource}`)).toBe(token);
    }
    const attempt = async (place: RemoteServer) => (await lockOver(place)).acquire("a");
    await expect(attempt({ url })).rejects.toThrow(/self.signed certificate/);
    await expect(attempt({ url: url.replace("rediss", "redis") })).rejects.toThrow("use TLS");
    // Empty options turn TLS on, and the certificate is still checked.
    const withEmptyOptions = { url: url.replace("rediss", "redis"), options: { tls: {} } };
    await expect(attempt(withEmptyOptions)).rejects.toThrow(/self.signed certificate/);
  });

  it("a node logs in with the credentials in a socket's URL", async (context) => {
    const socket = join(folder, "with@password");
    const server = await startServer(context, { password: "a/b", args: ["--unixsocket", socket] });
    await server.command("ACL", "SETUSER", "me", "on", `>${PASSWORD}`, "+@all");
    for (const [user, login] of Object.entries({ default: ":a%2Fb", me: `me:${PASSWORD}` })) {
      const client = await lockOver({ url: `redis+unix://${login}@${socket}` });
      expect(await client.send("ACL", "WHOAMI")).toBe(user);
      expect(await client.describe()).toMatchObject({ name: socket });
    }
  });

  it("a release wakes a waiting call with a message", async (context) => {
    const server = await startServer(context);
    const [holder, waiter] = [
      await lockOver({ url: server.url }),
      await lockOver({ url: server.url }),
    ];
    await holder.acquire("a");
    // Without a message, the next attempt would come too late.
    const waiting = waiter.acquire("a", { waitMs: 60_000, retryDelayMs: 60_000 });
    const subscribers = () => server.command("PUBSUB", "NUMSUB", "lock:a");
    await context.expect.poll(subscribers).toEqual(["lock:a", 1]);
    // A waiter also makes an attempt when its subscription is confirmed.
    await sleep(500);
    await holder.release("a");
    const token = await Promise.race([waiting, sleep(10_000, "not woken", { ref: false })]);
    expect(await server.command("GET", "lock:a")).toBe(token);
  });

  it("each of two subscriptions to a channel hears a message once, and the last one unsubscribes", async (context) => {
    const server = await startServer(context);
    const client = await lockOver({ url: server.url });
    await Promise.all([client.subscribe("news"), client.subscribe("news")]);
    await server.command("PUBLISH", "news", "");
    expect(await pollUntil("it hears", () => client.countMessages())).toBe(2);
    await client.unsubscribe();
    await client.unsubscribe();
    await context.expect.poll(() => server.command("PUBSUB", "CHANNELS")).toEqual([]);
    await client.subscribe("news");
    expect(await server.command("PUBLISH", "news", "")).toBe(1);
  });

  // The remaining nodes get no command, so they open no connection.

  it.for([
    [`redis://me:${PASSWORD}@cache.test`, "cache.test:6379"],
    ["rediss://cache.test:7000/0", "cache.test:7000"],
    ["valkey://cache.test:7000/03", "cache.test:7000/3"],
    ["redis://[::1]:7000/", "[::1]:7000"],
    ["redis+unix:///run/cache.sock", "/run/cache.sock"],
  ])("the node of %s is named %s", async ([url, name]) => {
    expect(await (await remote.create([{ url }])).describe()).toMatchObject({ name });
  });

  it("two databases of one server are refused, even with names of their own", async () => {
    const create = (first: object, second: object) =>
      remote.create([
        { url: "redis://cache.test/1", options: first },
        { url: "redis://cache.test:6379/2", options: second },
      ]);
    await expect(create({}, {})).rejects.toThrow("the same address");
    await expect(create({ name: "a" }, { name: "b" })).rejects.toThrow("the same address (b)");
    await create({ tls: { serverName: "a.test" } }, { tls: { serverName: "b.test" } });
  });

  it.for([
    [undefined, "got undefined. Is an environment variable missing?"],
    ["", "got an empty string"],
    [{ password: PASSWORD }, "got object"],
    [`redis://:${PASSWORD}/@cache.test`, "cannot be parsed"],
    [`redis://me:1/${PASSWORD}@cache.test`, "not a number"],
    [`redis://me:1#${PASSWORD}@cache.test`, "after ? or #"],
    ["redis://cache.test?db=3", "after ? or #"],
    [`${PASSWORD}:x@cache.test`, "does not begin with redis://"],
    ["redis:///3", "has no host"],
  ] as const)("the URL %j is refused without showing it: %s", async ([url, fact]) => {
    const { name, message, shown } = await failureOf(remote.create([{ url }]));
    expect([name, message]).toEqual(["TypeError", expect.stringContaining(fact)]);
    expect(shown).not.toContain(PASSWORD);
  });
});

/** Stands in for Bun under Node. Returns the clients that the adapter creates. */
function stubBun({ onTestFinished }: TestContext) {
  const clients: RedisClient[] = [];
  class RedisClient {
    readonly options: object;
    onclose = () => {};
    ping = async () => "PONG";
    send = async () => "PONG";
    close = vi.fn();

    constructor(_url: string, options: object) {
      this.options = options;
      clients.push(this);
    }
  }
  vi.stubGlobal("Bun", { RedisClient });
  onTestFinished(() => void vi.unstubAllGlobals());
  return clients;
}

it.for([
  [{ ca: undefined }, true],
  [{ ca: [] }, true],
  [Object.create(null), true],
  [{ rejectUnauthorized: false }, { rejectUnauthorized: false }],
] as const)("Bun gets the TLS options %o as %o", async ([tls, expected], context) => {
  const clients = stubBun(context);
  const node = bunNode("redis://cache.test", { tls });
  await node.send(["PING"], { key: "", signal: context.signal });
  node.close();
  expect(clients[0]!.options).toEqual({ autoReconnect: false, tls: expected });
});

it.for(["p@/secret", "12/secret"])(
  "a socket's URL with the unencoded password %s is refused without showing it",
  (password, context) => {
    stubBun(context);
    const create = () => bunNode(`redis+unix://me:${password}@/run/cache.sock`);
    expect(create).toThrow("encodeURIComponent");
    expect(create).not.toThrow("secret");
  },
);

it("under Node, bunNode says that it needs Bun, and names the other adapters", () => {
  expect(() => bunNode("redis://cache.test")).toThrow(/not Bun: start .* with `bun`.* ioredisNode/);
});

it.each(["redlatch", "@redlatch"])(
  "the entries of %s for Bun and for drivers can be bundled for a runtime that is neither Bun nor Node",
  async (prefix) => {
    const contents = `export * from "${prefix}/bun"; export * from "${prefix}/driver";`;
    const { metafile } = await build({
      stdin: { contents, resolveDir: consumer },
      bundle: true,
      write: false,
      metafile: true,
      platform: "neutral",
    });
    expect(Object.values(metafile.outputs)).toMatchObject([
      { imports: [], exports: ["bunNode", "supervisedNode"] },
    ]);
  },
);
