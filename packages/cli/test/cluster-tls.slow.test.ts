import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { createServer } from "node:tls";
import { pathToFileURL } from "node:url";
import { freePort, type RealServer, startCluster } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { folder } from "./bundle.ts";
import { startRedlatch } from "./start-redlatch.ts";

/** Resolves every name to this machine, so that no test asks a name server. */
const resolver = join(folder, "resolver.mjs");
writeFileSync(
  resolver,
  `import dns from "node:dns";
  const { lookup } = dns;
  dns.lookup = (_, ...rest) => lookup("127.0.0.1", ...rest);`,
);

function createCertificate(names: string): { key: Buffer; cert: Buffer } {
  const home = mkdtempSync(join(folder, "certificate-"));
  const [key, cert] = [join(home, "key"), join(home, "cert")];
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /O=${home.slice(-6)} -addext subjectAltName=${names}`;
  execFileSync("openssl", [...request.split(" "), "-keyout", key, "-out", cert], {
    stdio: "ignore",
  });
  return { key: readFileSync(key), cert: readFileSync(cert) };
}

/** Puts TLS in front of a master, which then announces that port, and its host name if it has one. */
async function addTls(server: RealServer, names: string, hostname: string | undefined) {
  const pem = createCertificate(names);
  const serverNames = new Set<unknown>();
  const port = await freePort();
  const proxy = createServer(pem, (socket) => {
    serverNames.add(Reflect.get(socket, "servername"));
    const plain = connect(server.port, server.host).on("error", () => socket.destroy());
    socket
      .on("error", () => plain.destroy())
      .pipe(plain)
      .pipe(socket);
  });
  await once(proxy.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  await server.command("CONFIG", "SET", "cluster-announce-port", `${port}`);
  if (hostname) {
    await server.command("CONFIG", "SET", "cluster-announce-hostname", hostname);
    await server.command("CONFIG", "SET", "cluster-preferred-endpoint-type", "hostname");
  }
  return { port, cert: pem.cert, serverNames };
}

/** Starts two masters whose certificates have these names. The first master has the lock "a", and the second "b". */
async function startTlsCluster(certificates: readonly string[], hostnames: readonly string[]) {
  const cluster = await startCluster(2);
  onTestFinished(() => cluster.stop());
  const masters = await Promise.all(
    cluster.servers.map((server, index) => addTls(server, certificates[index]!, hostnames[index])),
  );
  const announced = masters.map(({ port }, index) => `${hostnames[index] ?? "127.0.0.1"},${port}`);
  for (const server of cluster.servers)
    for (const endpoint of announced)
      await expect
        .poll(async () => `${await server.command("CLUSTER", "SLOTS")}`, { timeout: 30_000 })
        .toContain(endpoint);
  const ca = join(folder, `ca-${masters[0]!.port}`);
  writeFileSync(ca, masters.map(({ cert }) => cert).join(""));
  const call = async (line: string, nodes = `rediss://one.test:${masters[0]!.port}`) => {
    const [command = "", ...rest] = line.split(" ");
    const { said, closed } = startRedlatch([command, "--cacert", ca, ...rest], {
      REDLATCH_NODES: nodes,
      NODE_OPTIONS: `--import=${pathToFileURL(resolver)}`,
    });
    const [code] = await closed;
    return { code, text: said.stdout + said.stderr };
  };
  return { call, second: masters[1]! };
}

const HOSTNAMES = ["one.test", "two.test"];

it.for([
  ["names, each with its own certificate", ["DNS:one.test", "DNS:two.test"], HOSTNAMES],
  ["names, under a certificate for the address", ["DNS:one.test", "DNS:one.test"], HOSTNAMES],
  ["IP addresses, each with its own certificate", ["DNS:one.test", "IP:127.0.0.1"], []],
  ["IP addresses, under a certificate for the address", ["DNS:one.test", "DNS:one.test"], []],
] as const)("commands work on a Cluster that announces %s", async ([, certificates, hostnames]) => {
  const { call, second } = await startTlsCluster(certificates, hostnames);
  for (const name of ["a", "b"])
    expect(await call(`run --min-hold 1m ${name} -- true`)).toEqual({ code: 0, text: "" });
  expect((await call("list")).text).toMatch(/^a .*\nb /m);
  expect(await call("doctor --only locks,wake-ups")).toEqual({
    code: 0,
    text: expect.stringContaining("0 errors, 0 warnings"),
  });
  expect([...second.serverNames]).toEqual([hostnames[1] ?? "one.test"]);
});

it("a further server in the address of a Cluster gets its own name while the first is down", async () => {
  const { call, second } = await startTlsCluster(["DNS:one.test", "DNS:two.test"], HOSTNAMES);
  const nodes = `rediss://down.test:${await freePort()}?cluster=two.test:${second.port}`;
  expect(await call("run --wait 20s b -- true", nodes)).toEqual({ code: 0, text: "" });
});

it("a master whose certificate is for another name gets no lock, unless --sni has that name", async () => {
  const certificates = ["DNS:one.test,DNS:other.test", "DNS:other.test"];
  const { call, second } = await startTlsCluster(certificates, HOSTNAMES);
  expect(await call("run b -- true")).toMatchObject({ code: 69 });
  second.serverNames.clear();
  expect(await call("run --sni other.test b -- true")).toEqual({ code: 0, text: "" });
  expect([...second.serverNames]).toEqual(["other.test"]);
});
