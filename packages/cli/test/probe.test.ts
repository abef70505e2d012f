import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { freePort } from "@redlatch/test-servers";
import { expect, it, onTestFinished, vi } from "vitest";
import { probe } from "../src/connection/probe.ts";

/** Probes a server that handles its connection like this. Returns when the probe has closed the socket. */
async function probeServer(onConnection: (socket: Socket) => void): Promise<string> {
  const server = createServer();
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const text = probe({ host: "127.0.0.1", port }, undefined);
  const [socket] = (await once(server, "connection")) as [Socket];
  const closed = new Promise((resolve) => socket.on("close", resolve));
  onConnection(socket.on("error", () => {}).resume());
  await closed;
  return text;
}

it("a probe writes nothing to a server that speaks first", async () => {
  let received = "";
  const text = await probeServer((socket) => {
    socket.on("data", (bytes) => {
      received += bytes;
    });
    socket.write("-ERR full\r\n");
  });
  expect({ text, received }).toEqual({ text: "-ERR full\r\n", received: "" });
});

it("a probe reads a reply that arrives in pieces", async () => {
  const text = await probeServer((socket) => {
    socket.write("-ERR ");
    socket.on("data", () => socket.write("full\r\n"));
  });
  expect(text).toBe("-ERR full\r\n");
});

it("a probe keeps only the beginning of a long reply", async () => {
  expect(await probeServer((socket) => socket.write("x".repeat(1_000_000)))).toHaveLength(128);
});

it("a probe gives up within two seconds on a server that never answers", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  expect(await probeServer(() => vi.advanceTimersByTime(2_000))).toBe("");
});

it("a probe finds nothing if Node refuses to open its socket", async () => {
  const tls = { ca: 1 as never };
  expect(await probe({ host: "127.0.0.1", port: await freePort() }, tls)).toBe("");
});
