import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { request } from "node:http";
import { createServer } from "node:https";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { restServer, spawnScript, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";

/** The handshake and the reply each take this long, so that they arrive during a step. */
const DELAY_MS = 20;

function createCertificate() {
  const folder = mkdtempSync(join(tmpdir(), "redlatch-certificate-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [key, cert] = [join(folder, "key"), join(folder, "cert")];
  const command =
    "req -x509 -newkey rsa:2048 -nodes -subj /CN=redis.test -addext subjectAltName=IP:127.0.0.1";
  execFileSync("openssl", [...command.split(" "), "-keyout", key, "-out", cert], {
    stdio: "ignore",
  });
  return { file: cert, pem: { key: readFileSync(key), cert: readFileSync(cert) } };
}

/**
 * Serves Upstash's protocol over TLS. Each request needs a new connection, as after a timeout or a few idle seconds.
 * Otherwise chance would decide how many turns of the event loop it takes.
 */
async function startDatabase(pem: { key: Buffer; cert: Buffer }) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const rest = await restServer(pool.servers[0]!);
  onTestFinished(() => rest.stop());
  rest.delay(DELAY_MS);
  const gateway = createServer(pem, (incoming, outgoing) => {
    const { method, headers, url } = incoming;
    const forwarded = request(`${rest.url}${url}`, { method, headers, agent: false }, (answer) =>
      answer.pipe(
        outgoing.writeHead(answer.statusCode!, { ...answer.headers, connection: "close" }),
      ),
    );
    incoming.pipe(forwarded).on("error", () => outgoing.destroy());
  });
  const listener = createTcpServer({ pauseOnConnect: true }, (socket) => {
    setTimeout(() => gateway.emit("connection", socket), DELAY_MS);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void listener.close());
  await once(listener, "listening");
  const { port } = listener.address() as AddressInfo;
  return { url: `https://127.0.0.1:${port}`, token: rest.token };
}

// The advice in the JSDoc of `autoExtend`.
it("over HTTP, long steps lose a lock or a term, unless the holder extends or the leader sleeps between them", async () => {
  const { file, pem } = createCertificate();
  const { url, token } = await startDatabase(pem);

  // The work runs in other processes, because it would block the servers in this one.
  async function runSteps(kind: string): Promise<[string, string]> {
    const fixture = new URL("../fixtures/block-in-steps.ts", import.meta.url);
    const child = spawnScript(fixture, [url, token, kind], { NODE_EXTRA_CA_CERTS: file });
    onTestFinished(() => void child.kill("SIGKILL"));
    const [outcome, complaints] = await Promise.all([text(child.stdout), text(child.stderr)]);
    return [kind, outcome.trim() || complaints];
  }

  const expected = {
    "holder that extends": "kept",
    "holder that only yields": "lost",
    "leader that sleeps": "kept",
    "leader that only yields": "lost",
  };
  const outcomes = await Promise.all(Object.keys(expected).map(runSteps));
  expect(Object.fromEntries(outcomes)).toEqual(expected);
}, 120_000);
