import { once } from "node:events";
import { createConnection, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { afterEach, expect, it } from "vitest";
import { outcome, PRE_SHARED_KEY, startForwarder, startServers } from "../src/index.ts";

const sockets: Socket[] = [];
afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
});

/** An inline command is enough here, and so is taking what arrives first for the whole reply. */
async function ask(socket: Socket, command: string): Promise<string> {
  const answer = once(socket, "data");
  socket.write(`${command}\r\n`);
  return String(await answer).trim();
}

function open(socket: Socket): Socket {
  sockets.push(socket);
  return socket.on("error", () => {});
}

it("the forwarder silences open connections, not later ones, and delivers late what it held back", async () => {
  await using pool = await startServers(1);
  await using forwarder = await startForwarder(pool.servers[0]!);
  const first = open(createConnection(forwarder.port, forwarder.host));
  expect(await ask(first, "PING")).toBe("+PONG");
  forwarder.silence();
  const late = ask(first, "INCR counter");
  expect(await outcome(late, 100)).toBe("pending");
  const second = open(createConnection(forwarder.port, forwarder.host));
  expect(await ask(second, "INCR counter")).toBe(":1");
  expect(forwarder.connections).toBe(2);
  forwarder.heal();
  expect(await late).toBe(":2");
});

it("the forwarder speaks TLS with a key that both sides know", async () => {
  await using pool = await startServers(1);
  await using forwarder = await startForwarder(pool.servers[0]!, { tls: true });
  const socket = open(
    connectTls({ ...PRE_SHARED_KEY, port: forwarder.port, host: forwarder.host }),
  );
  await once(socket, "secureConnect");
  expect(await ask(socket, "PING")).toBe("+PONG");
});

it("the forwarder announces a move to every client", async () => {
  await using pool = await startServers(1);
  await using forwarder = await startForwarder(pool.servers[0]!);
  const socket = open(createConnection(forwarder.port, forwarder.host));
  await ask(socket, "PING");
  const heard = once(socket, "data");
  forwarder.announceMove(1234, 5);
  expect(String(await heard)).toBe(">4\r\n+MOVING\r\n:1\r\n:5\r\n$14\r\n127.0.0.1:1234\r\n");
});
