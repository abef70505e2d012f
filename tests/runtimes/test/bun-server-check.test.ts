import { pollUntil, type RealServer, startServers, tcpProxy } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { type Remote, type RemoteClient, startRemote } from "../src/remote.ts";
import { bun } from "../src/runtimes.ts";

let remote: Remote;

beforeAll(() => {
  remote = startRemote(bun, "bun");
});
afterAll(() => remote.kill());

async function startServer({ onTestFinished }: TestContext): Promise<RealServer> {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  return pool.servers[0]!;
}

/** The TTL makes a pause as long as it can be. */
const lockOver = ({ url }: { url: string }, options = {}) =>
  remote.create([{ url }], { ttlMs: 60_000, nodeTimeoutMs: 10_000, waitMs: 0, ...options });

/** Tries a lock until the node grants it or abstains. */
const ask = (client: RemoteClient, resource: string): Promise<string> =>
  pollUntil("the node answers", () =>
    client.acquire(resource).then(
      () => "granted",
      (error: Error) => /quarantined|nearly full/.exec(error.message)?.[0] ?? Promise.reject(error),
    ),
  );

describe.concurrent("under Bun", () => {
  it("under Bun, a node pauses after a restart for the TTL, unless restartGuard is false", async (context) => {
    const server = await startServer(context);
    const [client, unguarded] = [
      await lockOver(server),
      await lockOver(server, { restartGuard: false }),
    ];
    await unguarded.acquire("unguarded");
    const usedMs = performance.now();
    await client.acquire("earlier");
    await server.restart();
    context.expect(await ask(client, "a")).toBe("quarantined");
    context.expect(await server.command("EXISTS", "lock:a")).toBe(0);
    context.expect(await ask(unguarded, "b")).toBe("granted");
    await client.acquire("a", { ttlMs: 2_000, waitMs: 30_000 });
    context.expect(performance.now() - usedMs).toBeGreaterThan(2_000);
  });

  it("under Bun, a node whose first connection was refused leaves the first 2 seconds of a server to the holders", async (context) => {
    const server = await startServer(context);
    await server.kill();
    const client = await lockOver(server);
    await context.expect(client.acquire("a")).rejects.toThrow("no quorum");
    const downMs = performance.now();
    await server.restart();
    await client.acquire("a", { waitMs: 30_000 });
    context.expect(performance.now() - downMs).toBeGreaterThan(2_000);
  });

  it("under Bun, a node does not pause after a mere reconnection", async (context) => {
    await using proxy = await tcpProxy(await startServer(context));
    const client = await lockOver(proxy);
    await client.acquire("earlier");
    proxy.cut();
    context.expect(await ask(client, "a")).toBe("granted");
  });

  it("under Bun, a server that is about to evict grants a lock only with allowEviction", async (context) => {
    const server = await startServer(context);
    await server.command("SETRANGE", "ballast", "32000000", "x");
    const usedBytes = Number(/used_memory:(\d+)/.exec(`${await server.command("INFO")}`)?.[1]);
    await server.command("CONFIG", "SET", "maxmemory-policy", "volatile-ttl");
    await server.command("CONFIG", "SET", "maxmemory", `${Math.round(usedBytes / 0.975)}`);
    context.expect(await ask(await lockOver(server), "a")).toBe("nearly full");
    context.expect(await ask(await lockOver(server, { allowEviction: true }), "a")).toBe("granted");
  });

  it("under Bun, a user who may not run INFO gets locks, also after a reconnection", async (context) => {
    const server = await startServer(context);
    await server.command("ACL", "SETUSER", "default", "-info");
    await using proxy = await tcpProxy(server);
    const client = await lockOver(proxy);
    await client.acquire("earlier");
    proxy.cut();
    context.expect(await ask(client, "a")).toBe("granted");
  });
});
