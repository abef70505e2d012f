import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { freePort, startCluster } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { parseAddress } from "../src/connection/address.ts";
import { askNode } from "../src/connection/ask-node.ts";
import { RedisLink } from "../src/connection/redis-link.ts";

const encodeRange = (first: number, last: number, host: string, port: number): string =>
  `*3\r\n:${first}\r\n:${last}\r\n*2\r\n$${host.length}\r\n${host}\r\n:${port}\r\n`;

/**
 * Imitates a Cluster of two masters that announce these hosts. A real master without an address can redirect ioredis to
 * the default port, which no test may use.
 */
async function imitateCluster(firstHost: string, secondHost: string) {
  const port = await freePort();
  const slots = `*2\r\n${encodeRange(0, 99, firstHost, port)}${encodeRange(100, 16_383, secondHost, port)}`;
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on("error", () => {}));
    socket.on("data", (bytes) => {
      for (const [, name] of `${bytes}`.matchAll(/^\*\d+\r\n\$\d+\r\n(\w+)/gm))
        socket.write(name === "cluster" ? slots : "+OK\r\n");
    });
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  const stop = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(stop);
  return { port, stop };
}

function openCluster(port: number) {
  const address = parseAddress(`redis://127.0.0.1:${port}?protocol=2&cluster=127.0.0.1:${port}`);
  const link = new RedisLink(address, undefined);
  onTestFinished(() => link.close());
  return { link, ask: () => askNode(link.node, ["PTTL", "a"], "a", 5_000).catch(String) };
}

it("a Cluster in which no slot has a server announces no address", async () => {
  const { port } = await imitateCluster("", "");
  await expect.poll(openCluster(port).ask, { timeout: 10_000 }).toContain("announces no address");
});

it("a master without an address does not hide that the whole Cluster has stopped", async () => {
  const { port, stop } = await imitateCluster("", "127.0.0.1");
  const { link, ask } = openCluster(port);
  await link.findShards();
  expect(await ask()).toBe("OK");
  stop();
  // The first command may only lose its connection.
  await ask();
  await expect.poll(ask, { timeout: 10_000 }).toContain("not connected to");
});

it("a Cluster that has never answered is not said to announce no address", async () => {
  expect(await openCluster(await freePort()).ask()).toContain("not connected to");
});

it.each<[string, (link: RedisLink) => Promise<unknown>]>([
  ["the reply to HELLO", (link) => link.findShards()],
  ["a MOVED", (link) => askNode(link.node, ["PTTL", "a"], "a", 5_000)],
])("a link opens no connection if %s arrives after it was closed", async (_, ask) => {
  await using cluster = await startCluster(2);
  const [server] = cluster.servers;
  const link = new RedisLink(parseAddress(server!.url), undefined);
  onTestFinished(() => link.close());
  // Opens both connections. The first master has the key "b", but not "a".
  await Promise.all([link.isSentinel(), askNode(link.node, ["PTTL", "b"], "b", 5_000)]);
  const answer = ask(link);
  link.close();
  await answer.catch(() => {});
  expect(link.hasJoinedCluster).toBe(false);
  await expect.poll(() => server!.command("CLIENT", "LIST")).not.toContain("redlatch-cli");
});
