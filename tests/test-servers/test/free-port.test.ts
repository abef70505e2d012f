import { once } from "node:events";
import { type AddressInfo, createServer, Server } from "node:net";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import {
  freePort,
  type RealServer,
  restServer,
  startForwarder,
  startServers,
  tcpProxy,
} from "../src/index.ts";
import { reservePort } from "../src/network/reserve-port.ts";

const PORTS_OF_EACH_KIND = 3;
/** Linux chooses among about 7,000 ports, so without a reservation it would choose each about three times. */
const CHOICES = 20_000;

let target: RealServer;
beforeAll(async () => {
  target = (await startServers(1)).servers[0]!;
});
afterAll(() => target?.stop());

async function listPortsThatTheSystemChooses(): Promise<Set<number>> {
  const ports = new Set<number>();
  for (let choice = 0; choice < CHOICES; choice++) {
    const listener = createServer().listen(0, "127.0.0.1");
    await once(listener, "listening");
    ports.add((listener.address() as AddressInfo).port);
    listener.close();
  }
  return ports;
}

async function stopAndReadPort(starting: Promise<{ port: number; stop(): Promise<void> }>) {
  const started = await starting;
  await started.stop();
  return started.port;
}

it("the system gives no other listener the port of a server or proxy that has stopped", async () => {
  const abandon = {
    "no server": () => freePort(),
    server: () => stopAndReadPort(startServers(1).then(({ servers }) => servers[0]!)),
    proxy: () => stopAndReadPort(tcpProxy(target)),
    forwarder: () => stopAndReadPort(startForwarder(target)),
    "REST server": () => stopAndReadPort(restServer(target)),
  };
  const abandoned: { kind: string; port: number }[] = [];
  for (const [kind, abandonPort] of Object.entries(abandon)) {
    for (let count = 0; count < PORTS_OF_EACH_KIND; count++)
      abandoned.push({ kind, port: await abandonPort() });
  }
  const chosen = await listPortsThatTheSystemChooses();
  expect(abandoned.filter(({ port }) => chosen.has(port))).toEqual([]);
});

it("a second reservation of a port fails without listening there", async () => {
  const port = await freePort({ clusterBus: true });
  using listen = vi.spyOn(Server.prototype, "listen");
  expect(await reservePort(port)).toBeUndefined();
  expect(await reservePort(port + 10_000)).toBeUndefined();
  expect(listen).not.toHaveBeenCalled();
});

it("a port cannot be reserved while another program listens there", async () => {
  await using listener = createServer().listen(0, "127.0.0.1");
  await once(listener, "listening");
  expect(await reservePort((listener.address() as AddressInfo).port)).toBeUndefined();
});
