import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import type { RedisNode } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { fillServer, freePort, outcome, tcpProxy } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished } from "vitest";
import * as ioredis from "../../../../packages/ioredis/test/drivers.ts";
import { clientsAndPools, send, startServer } from "./clients.ts";

const CAUSES = /maxclients.*protected mode.*client certificate.*proxy.*\. Do both ends use TLS/;

async function listen(onConnection: (socket: Socket) => void): Promise<number> {
  const port = await freePort();
  const listener = createServer((socket) => onConnection(socket.on("error", () => {})));
  await once(listener.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void listener.close());
  return port;
}

async function readFailure(node: RedisNode): Promise<string> {
  const error = await outcome(send(node, ["GET", "a"]), 20_000);
  expect(error).toMatchObject({ code: "NOT_SENT" });
  return (error as Error).message;
}

// The addresses have a database, because ioredis 5.0 sends no greeting without one, and counts as connected.

describe.each(clientsAndPools)("$driver", ({ connect }) => {
  it("the error of a full server names its limit of clients", async () => {
    const server = await startServer();
    await fillServer(server);
    expect(await readFailure(connect(`${server.url}/1`))).toMatch(
      /maxclients|max number of clients/,
    );
  });

  it.each<[string, (socket: Socket) => void]>([
    ["closes", (socket) => socket.resume().end()],
    ["resets", (socket) => socket.resetAndDestroy()],
  ])("the error lists the likely causes if a proxy %s each connection", async (_, end) => {
    const port = await listen(end);
    expect(await readFailure(connect(`redis://127.0.0.1:${port}/1`))).toMatch(CAUSES);
  });

  it("the error lists the likely causes if the server closes during the TLS handshake", async () => {
    const port = await listen((socket) => socket.resume().end());
    expect(await readFailure(connect(`rediss://127.0.0.1:${port}/1`))).toMatch(CAUSES);
  });

  it("the error of a command in flight lists no causes", async () => {
    await using proxy = await tcpProxy(await startServer());
    const node = connect(proxy.url);
    await send(node, ["GET", "a"]);
    const blocked = outcome(send(node, ["BLPOP", "empty", "0"]), 20_000);
    proxy.cut();
    expect(await blocked).toMatchObject({
      message: expect.not.stringMatching(/maxclients|TLS/),
      isConnectionLost: true,
    });
  });
});

describe.each(ioredis.drivers)("$driver", ({ Redis, Cluster }) => {
  it.each([
    ["a Cluster", (address: object) => new Cluster([address])],
    ["a Sentinel", (address: object) => new Redis({ name: "main", sentinels: [address] })],
  ])("the error lists the likely causes if %s closes each connection", async (_, create) => {
    const port = await listen((socket) => socket.resume().end());
    const node = ioredisNode(ioredis.closing(create({ host: "127.0.0.1", port })));
    expect(await readFailure(node)).toMatch(CAUSES);
  });
});
