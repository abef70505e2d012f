import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createServer as createTlsServer } from "node:tls";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { freePort, type ServerPool, startSentinel, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import * as ioredis from "../../../../packages/ioredis/test/drivers.ts";
import * as redis from "../../../../packages/redis/test/drivers.ts";

const host = "127.0.0.1";
const folder = mkdtempSync(join(tmpdir(), "redlatch-tls-"));
let pool: ServerPool;
let tlsPort: number;

function createCertificate(name: string) {
  const [key, cert] = [join(folder, `${name}.key`), join(folder, `${name}.crt`)];
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${name}`.split(" ");
  execFileSync("openssl", [...request, "-keyout", key, "-out", cert], { stdio: "ignore" });
  return { key, cert };
}

beforeAll(async () => {
  const { key, cert } = createCertificate("untrusted");
  tlsPort = await freePort();
  const files = ["--tls-cert-file", cert, "--tls-key-file", key];
  pool = await startServers(1, {
    args: ["--tls-port", `${tlsPort}`, "--tls-auth-clients", "no", ...files],
  });
});

afterAll(async () => {
  await pool.stop();
  rmSync(folder, { recursive: true });
});

/**
 * Holds each handshake back until its client closes. The server then sends a certificate that nobody trusts, and an
 * alert because of the early end. The client gets both at once.
 */
async function startRelay() {
  const counts = { begun: 0, ended: 0 };
  const relay = createServer({ allowHalfOpen: true }, async (client) => {
    const sent: Buffer[] = [];
    client.on("data", (data: Buffer) => sent.push(data)).on("error", () => {});
    client.once("data", () => counts.begun++).once("close", () => counts.ended++);
    client.on("end", () => {
      const answer: Buffer[] = [];
      const server = connect(tlsPort, host).end(Buffer.concat(sent));
      server.on("data", (data: Buffer) => answer.push(data)).on("error", () => {});
      server.on("close", () => client.end(Buffer.concat(answer)));
    });
  }).listen(await freePort(), host);
  await once(relay, "listening");
  onTestFinished(() => void relay.close());
  return { counts, port: (relay.address() as AddressInfo).port };
}

/** Closes a client when `handshakes` have begun, and returns the errors that would have ended the process. */
async function closeDuringHandshake(
  handshakes: number,
  open: (port: number) => () => unknown,
): Promise<unknown[]> {
  const { counts, port } = await startRelay();
  const uncaught: unknown[] = [];
  const note = (error: unknown) => void uncaught.push(error);
  process.on("uncaughtException", note);
  onTestFinished(() => void process.off("uncaughtException", note));
  const close = open(port);
  await expect.poll(() => counts.begun).toBeGreaterThanOrEqual(handshakes);
  await close();
  await expect.poll(() => counts.ended).toBeGreaterThan(0);
  // No event tells that a socket has had its last error.
  await sleep(300);
  return uncaught;
}

describe.each(ioredis.drivers)("$driver", ({ Redis }) => {
  it("closing a client during a handshake with a bad certificate does not end the process", async () => {
    const uncaught = await closeDuringHandshake(2, (port) => {
      const client = new Redis({ host, port, tls: {} });
      ioredisNode(client);
      return () => client.disconnect();
    });
    expect(uncaught).toEqual([]);
  });
});

describe.each(ioredis.drivers)("a Cluster of $driver", ({ Cluster }) => {
  it("a handshake with a bad certificate that the Cluster gives up does not end the process", async () => {
    const uncaught = await closeDuringHandshake(2, (port) => {
      const client = new Cluster([{ host, port }], {
        redisOptions: { tls: {} },
        slotsRefreshTimeout: 200,
      });
      ioredisNode(client);
      return () => sleep(300).then(() => client.disconnect());
    });
    expect(uncaught).toEqual([]);
  });
});

describe.each(redis.drivers)("$driver", ({ createClient }) => {
  it("closing a client during a handshake with a bad certificate does not end the process", async () => {
    const uncaught = await closeDuringHandshake(2, (port) => {
      const client = createClient({ socket: { host, port, tls: true, connectTimeout: 1_000 } });
      nodeRedisNode(client);
      client.connect().catch(() => {});
      return () => client.destroy();
    });
    expect(uncaught).toEqual([]);
  });
});

it("closing a client during a handshake with a Sentinel whose certificate is bad does not end the process", async () => {
  await using watched = await startSentinel();
  const files = createCertificate("trusted");
  const [key, cert] = [readFileSync(files.key), readFileSync(files.cert)];
  const trusted = createTlsServer({ key, cert }, (socket) => {
    const sentinel = connect(watched.sentinel.port, host).on("error", () => socket.destroy());
    socket
      .on("error", () => sentinel.destroy())
      .pipe(sentinel)
      .pipe(socket);
  }).listen(await freePort(), host);
  await once(trusted, "listening");
  onTestFinished(() => void trusted.close());
  for (const { Redis } of ioredis.drivers) {
    // Only the connection for locks listens to all Sentinels.
    const uncaught = await closeDuringHandshake(1, (port) => {
      const client = new Redis({
        name: "main",
        sentinels: [
          { host, port: (trusted.address() as AddressInfo).port },
          { host, port },
        ],
        sentinelTLS: { ca: cert, checkServerIdentity: () => undefined },
      });
      ioredisNode(client);
      return () => client.disconnect();
    });
    expect(uncaught).toEqual([]);
  }
});
