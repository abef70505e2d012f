import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { outcome, startServers, tcpProxy } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { describe, expect, it, vi } from "vitest";
import { passIdleMinute } from "../../../../packages/redis/test/drivers.ts";
import { adapters, asApp, collectWarnings, send, startServer } from "./clients.ts";
import { countRoundTrips } from "./round-trips.ts";

it("two copies of the package print a warning once", async () => {
  const warnings = collectWarnings();
  const client = new Redis(1, "127.0.0.1", { lazyConnect: true });
  for (let copy = 0; copy < 2; copy++) {
    vi.resetModules();
    (await import("@redlatch/ioredis")).ioredisNode(client, { replicas: 1 } as never);
  }
  expect(warnings).toEqual([expect.stringContaining("did you mean minReplicas")]);
});

describe.each(adapters)("$driver", ({ open }) => {
  it("the first command after a restart succeeds, whatever the client's reconnect delay is", async () => {
    const server = await startServer();
    const node = open(server.url).createNode();
    await send(node, ["GET", "a"]);
    await server.kill();
    await expect.poll(() => outcome(send(node, ["GET", "a"]))).toMatchObject({ code: "NOT_SENT" });
    await Promise.all([server.restart(), sleep(150)]);
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

  it("an error does not contain the password that a server without AUTH repeats", async () => {
    const args = ["--rename-command", "HELLO", "NOT-HELLO", "--rename-command", "AUTH", "NOT-AUTH"];
    await using pool = await startServers(1, { args });
    const node = open(pool.servers[0]!.url.replace("//", "//app:pa55word@")).createNode();
    const error = inspect(await outcome(send(node, ["GET", "a"]), 30_000), { depth: 9 });
    expect(error).toContain("unknown command");
    expect(error).not.toContain("pa55word");
  });

  it("login and database cost one round trip before the first command", async () => {
    await using proxy = await tcpProxy(await startServer());
    // Everything that does not wait for a reply is sent before the first one arrives.
    proxy.delay(300);
    const counter = await countRoundTrips(proxy);
    await send(open(`${asApp(counter)}/2`).createNode(), ["SET", "first-key", "1"]);
    expect(counter.before("first-key")).toBe(1);
  });

  it("a node is not ready exactly while commands wait for a connection to be opened or checked", async () => {
    const node = open((await startServer()).url).createNode();
    const increment = async () => {
      const answers = [send(node, ["INCR", "n"]), send(node, ["INCR", "n"])];
      return [node.notReady, ...(await Promise.all(answers))];
    };
    expect(await increment()).toEqual([expect.stringContaining("connecting"), 1, 2]);
    expect(await increment()).toEqual([undefined, 3, 4]);
    passIdleMinute();
    expect(await increment()).toEqual([expect.stringContaining("idle"), 5, 6]);
  });

  it("a command does not fail by an attempt to connect that began long before it", async () => {
    await using proxy = await tcpProxy(await startServer());
    proxy.halfOpen();
    const node = open(proxy.url).createNode();
    await expect.poll(() => proxy.connections).toBe(2);
    passIdleMinute();
    const sent = outcome(send(node, ["INCR", "n"]), 10_000);
    proxy.cut();
    await proxy.heal();
    expect(await sent).toBe(1);
  });

  it("a hot reload goes on with the connection that is open", async () => {
    const client = open((await startServer()).url);
    const id = await send(client.createNode(), ["CLIENT", "ID"]);
    vi.resetModules();
    expect(await send(await client.importNode(), ["CLIENT", "ID"])).toBe(id);
  });

  it("a subscription ends even if the ACL denies UNSUBSCRIBE, and the others stay until they end", async () => {
    const server = await startServer();
    await server.command("ACL", "SETUSER", "app", "-unsubscribe");
    const node = open(asApp(server)).createNode();
    const endLast = await node.subscribe?.("stays", () => {});
    const end = await node.subscribe?.("ends", () => {});
    await expect(end?.()).rejects.toThrow("NOPERM");
    await expect.poll(() => server.command("PUBSUB", "CHANNELS")).toEqual(["stays"]);
    await endLast?.();
    await expect.poll(() => server.command("PUBSUB", "CHANNELS")).toEqual([]);
  });
});
