import { once } from "node:events";
import { createConnection, type Socket } from "node:net";
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { pollUntil, type ServerPool, startServers, type TcpProxy, tcpProxy } from "../src/index.ts";

let pool: ServerPool;
let proxy: TcpProxy;
const sockets: Socket[] = [];
beforeAll(async () => {
  pool = await startServers(1);
});
afterAll(() => pool?.stop());
beforeEach(async () => {
  await pool.servers[0]!.flush();
  proxy = await tcpProxy(pool.servers[0]!);
});
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  await proxy.stop();
});

async function connect(): Promise<Socket> {
  const socket = createConnection({ host: proxy.host, port: proxy.port });
  sockets.push(socket);
  await once(socket, "connect");
  socket.on("error", () => {});
  return socket;
}

/** Inline commands are enough here, and so is taking what arrives first for the whole reply. */
async function ask(socket: Socket, command: string): Promise<string> {
  socket.write(`${command}\r\n`);
  return answer(socket);
}

function answer(socket: Socket): Promise<string> {
  return new Promise((resolve) => {
    socket.once("data", (chunk) => resolve(String(chunk).trim()));
    socket.once("close", () => resolve("closed"));
  });
}

/** Returns when the server has executed the command, in milliseconds of this machine's clock. */
async function askTime(socket: Socket): Promise<number> {
  const [, , seconds, , microseconds] = (await ask(socket, "TIME")).split("\r\n");
  return Number(seconds) * 1_000 + Number(microseconds) / 1_000;
}

const counter = () => pool.servers[0]!.command("GET", "counter");

it("the proxy is transparent without a fault", async () => {
  const socket = await connect();
  expect(await ask(socket, "PING")).toBe("+PONG");
  expect(proxy.connections).toBe(1);
  expect(proxy.url).toBe(`redis://127.0.0.1:${proxy.port}`);
  socket.end();
  await pollUntil("the connection is gone", () => proxy.connections === 0);
});

it("the proxy limits the bytes per second, until it is healed", async () => {
  const socket = await connect();
  await ask(socket, "PING");
  proxy.throttle(20);
  const startMs = performance.now();
  // 6 bytes there and 7 back.
  expect(await ask(socket, "PING")).toBe("+PONG");
  expect(performance.now() - startMs).toBeGreaterThanOrEqual(625);
  await proxy.heal();
  const healedMs = performance.now();
  for (let count = 0; count < 8; count++) await ask(socket, "PING");
  expect(performance.now() - healedMs).toBeLessThan(8 * 650);
});

it("the proxy carries large requests and replies whole", async () => {
  const value = "x".repeat(3_000_000);
  await pool.servers[0]!.command("SET", "large", value);
  const socket = await connect();
  let received = 0;
  socket.on("data", (chunk) => {
    received += chunk.length;
  });
  socket.write("GET large\r\n");
  await pollUntil("everything arrived", () => received >= value.length + 12);
  expect(received).toBe("$3000000\r\n".length + value.length + 2);
});

it("the proxy delays replies, after the server has executed", async () => {
  const socket = await connect();
  proxy.delay(300);
  const executedMs = await askTime(socket);
  expect(Date.now() - executedMs).toBeGreaterThan(280);
  await proxy.heal();
  expect(await ask(socket, "INCR counter")).toBe(":1");
});

it("the proxy never lets a reply overtake a delayed one", async () => {
  const socket = await connect();
  let received = "";
  socket.on("data", (chunk) => {
    received += chunk;
  });
  proxy.delay(150);
  socket.write("INCR counter\r\n");
  await pollUntil("the server executed", counter);
  await proxy.heal();
  socket.write("INCR counter\r\n");
  await pollUntil("both replies", () => received.includes(":2"));
  expect(received).toBe(":1\r\n:2\r\n");
});

it("the proxy delays requests, so that the server executes late", async () => {
  const socket = await connect();
  proxy.delay(300, { of: "requests" });
  const sentMs = Date.now();
  expect((await askTime(socket)) - sentMs).toBeGreaterThan(280);
});

it("the proxy cuts all connections and accepts new ones", async () => {
  const [one, two] = [await connect(), await connect()];
  await ask(one, "PING");
  await ask(two, "PING");
  const answers = [answer(one), answer(two)];
  proxy.cut();
  expect(await Promise.all(answers)).toEqual(["closed", "closed"]);
  expect(await ask(await connect(), "PING")).toBe("+PONG");
});

it("the proxy resets a forgotten connection at its next request, which the server never gets", async () => {
  const socket = await connect();
  await ask(socket, "PING");
  proxy.forget();
  expect(await ask(await connect(), "PING")).toBe("+PONG");
  expect(proxy.connections).toBe(2);
  expect(await ask(socket, "INCR counter")).toBe("closed");
  expect(await counter()).toBeNull();
});

it("the proxy swallows the reply of an executed request and cuts the connection, as often as requested", async () => {
  proxy.dropReplies(2);
  expect(await ask(await connect(), "INCR counter")).toBe("closed");
  expect(await ask(await connect(), "INCR counter")).toBe("closed");
  expect(await counter()).toBe("2");
  expect(await ask(await connect(), "INCR counter")).toBe(":3");
});

it("the proxy forwards nothing while half open, and sends what waited when it is healed", async () => {
  const before = await connect();
  await ask(before, "PING");
  proxy.halfOpen();
  const after = await connect();
  const replies = [ask(before, "INCR counter"), ask(after, "INCR counter")];
  const silence = new Promise((resolve) => setTimeout(resolve, 150, "silence"));
  expect(await Promise.race([...replies, silence])).toBe("silence");
  expect(await counter()).toBeNull();
  await proxy.heal();
  expect((await Promise.all(replies)).sort()).toEqual([":1", ":2"]);
});

it("the proxy can discard for good what waited in a half-open connection", async () => {
  const socket = await connect();
  await ask(socket, "PING");
  proxy.halfOpen();
  const reply = ask(socket, "INCR counter");
  proxy.cut();
  expect(await reply).toBe("closed");
  await proxy.heal();
  expect(await ask(await connect(), "INCR counter")).toBe(":1");
});

it("the proxy refuses connections until it listens again, on the same port", async () => {
  const { port } = proxy;
  const socket = await connect();
  await ask(socket, "PING");
  const next = answer(socket);
  await proxy.refuse();
  expect(await next).toBe("closed");
  await expect(connect()).rejects.toThrow(/ECONNREFUSED/);
  await proxy.heal();
  expect(proxy.port).toBe(port);
  expect(await ask(await connect(), "PING")).toBe("+PONG");
});

it("the proxy shows its clients that the server is gone", async () => {
  const server = pool.servers[0]!;
  const socket = await connect();
  await ask(socket, "PING");
  const next = answer(socket);
  await server.kill();
  expect(await next).toBe("closed");
  expect(await answer(await connect())).toBe("closed");
  await server.restart();
  expect(await ask(await connect(), "PING")).toBe("+PONG");
});
