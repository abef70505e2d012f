import { once } from "node:events";
import { type AddressInfo, createConnection, createServer, type Socket } from "node:net";
import type { RedisNode } from "@redlatch/core";
import { freePort, type ProxyTarget } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished } from "vitest";
import { allAdapters } from "../harness/adapters.ts";
import { Testbed } from "../harness/testbed.ts";

const nodeTimeoutMs = 20_000;

/** Starts a proxy that lets a driver connect and log in, and resets the connection at its first script. */
async function closeAtFirstScript({ host, port }: ProxyTarget): Promise<{ url: string }> {
  const sockets: Socket[] = [];
  const listener = createServer((client) => {
    const server = createConnection({ host, port });
    for (const socket of [client, server]) sockets.push(socket.on("error", () => {}));
    server.pipe(client);
    client.on("data", (data) => {
      if (/eval/i.test(String(data))) client.resetAndDestroy();
      else server.write(data);
    });
  });
  await once(listener.listen(await freePort(), "127.0.0.1"), "listening");
  onTestFinished(() => {
    listener.close();
    for (const socket of sockets) socket.destroy();
  });
  return { url: `redis://127.0.0.1:${(listener.address() as AddressInfo).port}` };
}

describe.each(allAdapters(60_000))("$title", (harness) => {
  const bed = new Testbed(harness, 1);

  async function measureFailingCall(nodes: RedisNode[]) {
    const redlock = bed.redlock(nodes, { nodeTimeoutMs });
    let attempts = 0;
    redlock.on("attempt", () => attempts++);
    redlock.on("nodeFailed", () => {});
    const startMs = performance.now();
    await expect(redlock.tryAcquire("a")).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
    return { attempts, elapsedMs: performance.now() - startMs };
  }

  it("tryAcquire fails long before its timeout if the server closes each connection without a reply", async () => {
    const proxies = await bed.proxies();
    const nodes = await bed.connectedNodes(proxies);
    proxies[0]!.dropReplies(Infinity);
    const { elapsedMs } = await measureFailingCall(nodes);
    expect(elapsedMs).toBeLessThan(nodeTimeoutMs / 4);
  });

  it("tryAcquire fails after three quick attempts if the server closes each connection at its first script", async () => {
    const proxy = await closeAtFirstScript(bed.servers[0]!);
    const { attempts, elapsedMs } = await measureFailingCall(bed.nodes([proxy]));
    expect(attempts).toBe(3);
    expect(elapsedMs).toBeLessThan(nodeTimeoutMs / 4);
  });
});
