import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer as createHttpServer } from "node:http";
import { createServer, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  fillServer,
  freePort,
  type RealServer,
  requireProgram,
  type ServerOptions,
  startCompanion,
  startServers,
} from "@redlatch/test-servers";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { RedisLink } from "../src/connection/redis-link.ts";
import type { Finding } from "../src/doctor/finding.ts";
import { callRedlatch } from "./call-redlatch.ts";

const PASSWORD = "s3cret";
const FULL = /^has reached maxclients\. Raise /;
const LIST = /^does not answer: .*maxclients.*proxy.*Do both ends use TLS, or neither\?$/;

const folder = mkdtempSync(join(tmpdir(), "redlatch-causes-"));
afterAll(() => rmSync(folder, { recursive: true }));

function createCertificate(name: string) {
  const [key, cert] = [join(folder, `${name}.key`), join(folder, `${name}.crt`)];
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=${name} -addext subjectAltName=DNS:${name}.test`;
  const files = ["-keyout", key, "-out", cert];
  execFileSync("openssl", [...request.split(" "), ...files], { stdio: "ignore" });
  return { key, cert };
}

const [trusted, foreign] = [createCertificate("trusted"), createCertificate("foreign")];
const TLS_FLAGS = `--cacert ${trusted.cert} --sni trusted.test`;

async function startServer(options?: ServerOptions): Promise<RealServer> {
  const pool = await startServers(1, options);
  onTestFinished(() => pool.stop());
  return pool.servers[0] as RealServer;
}

/** Starts a server that needs a client certificate. */
async function startTlsServer(...args: string[]) {
  const port = await freePort();
  const { key, cert } = trusted;
  const files = ["--tls-cert-file", cert, "--tls-key-file", key, "--tls-ca-cert-file", cert];
  const server = await startServer({ args: ["--tls-port", `${port}`, ...files, ...args] });
  return { server, url: `rediss://127.0.0.1:${port}` };
}

async function listen(server: Server): Promise<string> {
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `redis://127.0.0.1:${port}`;
}

const serve = (onConnection: (socket: Socket) => void): Promise<string> =>
  listen(createServer((socket) => onConnection(socket.on("error", () => {}).resume())));

const withPassword = (url: string): string => url.replace("//", `//:${PASSWORD}@`);

/** Expects that exactly one address is not reachable, and returns what doctor says about it. */
async function diagnose(nodes: string, flags = ""): Promise<string> {
  const line = `doctor --json --only locks ${flags}`.trim();
  const { code, text } = await callRedlatch(line, { REDLATCH_NODES: nodes }).ended;
  const errors = (JSON.parse(text).findings as Finding[]).filter(({ level }) => level === "error");
  expect({ code, errors }).toMatchObject({ code: 1, errors: [{ check: "reachable" }] });
  expect(text).not.toContain(PASSWORD);
  return errors[0]?.message ?? "";
}

function watchProbes() {
  const probe = vi.spyOn(RedisLink.prototype, "probe");
  onTestFinished(() => probe.mockRestore());
  return probe;
}

it.each([
  ["is full", 0, ""],
  ["has room for only one connection", 1, ""],
  ["is full, and the driver speaks RESP2", 0, "/1?protocol=2"],
])("doctor names maxclients if a server with a password %s", async (_, room, suffix) => {
  const server = await startServer({ password: PASSWORD });
  await fillServer(server, { room, password: PASSWORD });
  expect(await diagnose(server.url + suffix)).toMatch(FULL);
});

it("doctor names maxclients on a unix socket", async () => {
  const path = join(folder, "socket");
  await fillServer(await startServer({ args: ["--unixsocket", path] }));
  expect(await diagnose(`unix://${path}`)).toMatch(FULL);
});

it("doctor names the cause for one full server of three, and probes no other", async () => {
  const servers = await Promise.all([startServer(), startServer(), startServer()]);
  await fillServer(servers[1]);
  const probe = watchProbes();
  expect(await diagnose(servers.map(({ url }) => url).join())).toMatch(FULL);
  expect(probe.mock.contexts).toMatchObject([{ address: { port: servers[1].port } }]);
});

// A real server exempts clients on 127.0.0.1.
it.each([
  ["Redis", "-DENIED Redis is running in protected mode because protected mode is enabled"],
  ["Valkey", "-DENIED Running in protected mode because protected mode is enabled"],
])("doctor names the protected mode of %s in its own words", async (_, reply) => {
  const url = await serve((socket) => socket.end(`${reply}${" and so on".repeat(100)}\r\n`));
  const message = await diagnose(url);
  expect(message).toMatch(/^is in protected mode, .* password/);
  expect(message).not.toMatch(/DENIED|and so on/);
});

it("doctor names a web server, which gets one request without the password", async () => {
  const requests: string[] = [];
  const web = createHttpServer(({ method, url, rawHeaders }, response) => {
    requests.push([method, url, ...rawHeaders].join(" "));
    response.end();
  });
  expect(await diagnose(withPassword(await listen(web)))).toMatch(/^is a web server, not Redis/);
  expect(requests).toEqual(["HEAD /"]);
});

it.each([
  ["TLSv1.3", "no certificate", "", /^needs a client certificate\. /],
  ["TLSv1.2", "no certificate", "", /^refuses the TLS handshake\. If it needs a client cert/],
  ["TLSv1.3", "a foreign certificate", `--cert ${foreign.cert} --key ${foreign.key}`, /it trusts/],
])("doctor names the flags if a server with %s gets %s", async (version, _, flags, cause) => {
  const { url } = await startTlsServer("--tls-protocols", version);
  // The driver reads the server's alert only at times.
  for (let repetition = 0; repetition < 5; repetition++) {
    const message = await diagnose(url, `${TLS_FLAGS} ${flags}`);
    expect(message).toMatch(cause);
    expect(message).toContain("--cert and --key");
  }
});

it("doctor lists the likely causes for a full server with TLS, which gives no reason", async () => {
  const { server, url } = await startTlsServer();
  await fillServer(server);
  const identity = `--cert ${trusted.cert} --key ${trusted.key}`;
  expect(await diagnose(url, `${TLS_FLAGS} ${identity}`)).toMatch(LIST);
});

it("doctor lists the likely causes for a proxy without a server", async () => {
  expect(await diagnose(await serve((socket) => socket.end()))).toMatch(LIST);
});

it("doctor lists the likely causes if only the server uses TLS", async () => {
  const { url } = await startTlsServer();
  expect(await diagnose(url.replace("rediss", "redis"))).toMatch(LIST);
});

it("doctor reports a wrong password although its own connections may fill the server", async () => {
  const server = await startServer({ password: "other" });
  await fillServer(server, { room: 2, password: "other" });
  const probe = watchProbes();
  const url = withPassword(`redis://${server.host}:${server.port}`);
  expect(await diagnose(url)).toContain("WRONGPASS");
  expect(probe).not.toHaveBeenCalled();
});

it.each(["redis+sentinel://HOST/main", "http://:token@HOST"])(
  "doctor does not probe the address %s",
  async (address) => {
    const url = await serve((socket) => socket.end("-ERR max number of clients reached\r\n"));
    const nodes = address.replace("HOST", new URL(url).host);
    expect(await diagnose(nodes)).toMatch(/^does not answer: /);
  },
);

it.each(["", "/1"])("doctor names a Sentinel with a password at the path '%s'", async (path) => {
  await using sentinel = await startCompanion({
    program: requireProgram("redis-server"),
    configuration: (port, directory) => `port ${port}\nbind 127.0.0.1\ndir ${directory}\n`,
    args: (file) => [file, "--sentinel"],
  });
  await sentinel.command("ACL", "SETUSER", "default", `>${PASSWORD}`);
  expect(await diagnose(withPassword(sentinel.url) + path)).toMatch(
    /^is a Sentinel, .*redis\+sentinel:\/\//,
  );
});

it("doctor does not take a server that has renamed PTTL for a Sentinel", async () => {
  const server = await startServer({ args: ["--rename-command", "PTTL", "OTHER"] });
  expect(await diagnose(server.url)).toBe("does not answer: ERR unknown command 'pttl'");
});

it("doctor names a database that the server lacks", async () => {
  const server = await startServer({ password: PASSWORD });
  expect(await diagnose(`${server.url}/99`)).toMatch(/^refuses database 99: .* Use a database /);
});

it("doctor names a database that Upstash refuses", async () => {
  const url = await serve((socket) =>
    socket.on("data", (bytes) => {
      for (const [, name] of `${bytes}`.matchAll(/^\*\d+\r\n\$\d+\r\n(\w+)/gm))
        socket.write(name === "select" ? "-ERR Only 0th database is supported\r\n" : "+OK\r\n");
    }),
  );
  expect(await diagnose(`${url}/1?protocol=2`)).toMatch(/^refuses database 1: ERR Only 0th /);
});
