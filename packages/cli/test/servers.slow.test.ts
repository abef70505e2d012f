import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { createServer } from "node:tls";
import {
  freePort,
  restServer,
  startCluster,
  startSentinel,
  startServers,
} from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { folder } from "./bundle.ts";
import { runRedlatch } from "./start-redlatch.ts";

/** These names are on both masters of a Cluster. */
const NAMES = ["a", "b", "c"];

async function expectAllCommandsToWork(nodes: string, ...flags: string[]) {
  const redlatch = (command: string, ...args: string[]) =>
    runRedlatch(nodes, command, ...flags, ...args);
  for (const name of NAMES)
    expect(await redlatch("run", "--min-hold", "5m", name, "--", "true")).toEqual({
      code: 0,
      stdout: "",
      stderr: "",
    });
  expect(await redlatch("run", "--wait", "300ms", "a", "--", "true")).toMatchObject({ code: 75 });
  const { locks } = JSON.parse((await redlatch("list", "--json")).stdout);
  expect(locks).toMatchObject(NAMES.map((resource) => ({ resource, verdict: "held" })));
  expect(await redlatch("release", "--force", "a")).toMatchObject({
    code: 0,
    stdout: 'released "a"\n',
  });
  expect(await redlatch("doctor")).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining("unknown"),
  });
}

it("any server of a Cluster stands for all, and doctor examines each master", async () => {
  await using cluster = await startCluster(2);
  const [first, second] = cluster.servers;
  await expectAllCommandsToWork(first!.url);
  const firstIsDown = `redis://127.0.0.1:${await freePort()}?cluster=127.0.0.1:${second!.port}`;
  expect(await runRedlatch(firstIsDown, "run", "-w", "20s", "d", "--", "true")).toMatchObject({
    code: 0,
  });
  await second!.command("CONFIG", "SET", "maxmemory", "1gb");
  await second!.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
  expect(await runRedlatch(first!.url, "doctor")).toMatchObject({
    code: 1,
    stdout: expect.stringContaining(`${second!.port} may delete locks`),
  });
});

it("status and doctor find fencing tokens on a Cluster whose client has a keyPrefix", async () => {
  await using cluster = await startCluster(2);
  const nodes = `${cluster.servers[0]!.url}?keyPrefix=app:`;
  await runRedlatch(nodes, "doctor", "--only", "fencing");
  for (const server of cluster.servers) expect(await server.command("KEYS", "*")).toEqual([]);
  await runRedlatch(nodes, "run", "--min-hold", "30s", "a", "--", "true");
  expect((await runRedlatch(nodes, "status", "a")).stdout).toContain("since");
});

it("a master is found by the second Sentinel if the first is down", async () => {
  await using watched = await startSentinel();
  await expectAllCommandsToWork(
    `redis+sentinel://127.0.0.1:${await freePort()}/main?sentinel=127.0.0.1:${watched.sentinel.port}`,
  );
});

it("a command exits although its first Sentinel hangs", async () => {
  await using watched = await startSentinel({ sentinelCount: 2 });
  const [first, second] = watched.sentinels;
  first!.hang();
  const nodes = `redis+sentinel://127.0.0.1:${first!.port}/main?sentinel=127.0.0.1:${second!.port}`;
  const result = await runRedlatch(nodes, "run", "--wait", "60s", "a", "--", "echo", "ran");
  expect(result).toMatchObject({ code: 0, stdout: "ran\n" });
});

it("a unix socket is a node, also with a client's keyPrefix", async () => {
  const path = join(folder, "socket");
  await using pool = await startServers(1, { args: ["--unixsocket", path] });
  await expectAllCommandsToWork(`unix://${path}?keyPrefix=app:`);
  expect(await pool.servers[0]!.command("EXISTS", "app:lock:b")).toBe(1);
});

it("a REST address is a node", async () => {
  await using pool = await startServers(1);
  const rest = await restServer(pool.servers[0]!, { token: "s3cret" });
  onTestFinished(() => rest.stop());
  await expectAllCommandsToWork(rest.url.replace("//", "//:s3cret@"));
});

it("TLS sends the server's name and the client's certificate, and checks the server's", async () => {
  await using pool = await startServers(1);
  const [key, cert] = [join(folder, "key"), join(folder, "cert")];
  const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost".split(" ");
  execFileSync("openssl", [...request, "-keyout", key, "-out", cert], { stdio: "ignore" });
  const names = new Set<unknown>();
  const pem = { key: readFileSync(key), cert: readFileSync(cert), ca: readFileSync(cert) };
  const proxy = createServer({ ...pem, requestCert: true }, (socket) => {
    names.add(Reflect.get(socket, "servername"));
    const server = connect(pool.servers[0]!.port, "127.0.0.1").on("error", () => socket.destroy());
    socket
      .on("error", () => server.destroy())
      .pipe(server)
      .pipe(socket);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void proxy.close());
  await once(proxy, "listening");
  const url = `REDISS://localhost:${(proxy.address() as AddressInfo).port}?family=4`;
  const identity = ["--cert", cert, "--key", key];
  await expectAllCommandsToWork(url, "--cacert", cert, ...identity);
  expect([...names]).toEqual(["localhost"]);
  expect(await runRedlatch(url, "status", "a", ...identity)).toMatchObject({
    code: 69,
    stdout: expect.stringContaining("certificate"),
  });
});
