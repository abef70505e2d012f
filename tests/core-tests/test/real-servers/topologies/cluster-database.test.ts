import { replicate, requireProgram, startCluster, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { runRedlatch } from "../../../../../packages/cli/test/start-redlatch.ts";

const COMMANDS = ["run job -- true", "status job", "list", "release --force job"];
const REFUSAL =
  /is a Cluster that refuses database 1 \(ERR .*\), so this command can lock only in database 0/g;

async function call(line: string, nodes: string) {
  const { code, stdout, stderr } = await runRedlatch(nodes, ...line.split(" "));
  return { code, text: stdout + stderr };
}

const startValkey = (databases: number) =>
  startCluster(2, {
    program: requireProgram("valkey"),
    args: ["--cluster-databases", `${databases}`],
  });

it("each command says once that a Cluster refuses its database, and still works", async () => {
  await using cluster = await startCluster(2, { password: "s3cret" });
  const [first, second] = cluster.servers;
  for (const nodes of [`${first!.url}/1`, `${first!.url}/1?cluster=127.0.0.1:${second!.port}`]) {
    for (const line of [...COMMANDS, "doctor"]) {
      const { code, text } = await call(line, nodes);
      expect(text.match(REFUSAL), line).toHaveLength(1);
      expect(code, line).toBe(0);
    }
  }
  const { text } = await call("doctor --only locks", `${first!.url}/1`);
  expect(text).toMatch(/^note +reachable .*\nok +replica\nok +locks\n0 errors, 0 warnings\n$/);
  expect((await call("status job", `${first!.url}/0`)).text).not.toMatch(/database/);
});

it("no command objects to a database that a Cluster of Valkey has", async () => {
  await using cluster = await startValkey(2);
  for (const line of [...COMMANDS, "doctor"]) {
    expect(await call(line, `${cluster.servers[0]!.url}/1`), line).toEqual({
      code: 0,
      text: expect.not.stringContaining("database"),
    });
  }
});

it("each command names a database that a Cluster of Valkey lacks", async () => {
  await using cluster = await startValkey(1);
  const nodes = `${cluster.servers[0]!.url}/1`;
  for (const line of COMMANDS)
    expect((await call(line, nodes)).text, line).toContain("DB index is out of range");
  for (const line of ["run --wait 20s job -- true", "doctor"])
    expect((await call(line, nodes)).text.match(/refuses database 1/g), line).toHaveLength(1);
});

it("each command exits if it is given a replica in a Cluster of Valkey, and a database that it lacks", async () => {
  const options = { program: requireProgram("valkey") };
  const clusters = await Promise.all([startCluster(1, options), startCluster(1, options)]);
  for (const cluster of clusters) onTestFinished(() => cluster.stop());
  const [master, replica] = [clusters[0].servers[0]!, clusters[1].servers[0]!];
  await replicate(replica, master, [master]);
  for (const line of COMMANDS)
    expect((await call(line, `${replica.url}/9`)).text, line).toContain("DB index is out of range");
});

it("doctor tells a database that a Cluster of Valkey refuses from a command that it forbids", async () => {
  await using cluster = await startValkey(3);
  const [first, second] = cluster.servers;
  const examine = async (rules: string, path: string) => {
    for (const server of cluster.servers)
      await server.command("ACL", "SETUSER", "default", "+@all", ...rules.split(" "));
    return (await call("doctor --only locks", first!.url + path)).text;
  };
  const others = `?cluster=127.0.0.1:${second!.port}`;
  expect(await examine("alldbs", `/5${others}`)).toMatch(
    /^warning +reachable .* refuses database 5 /,
  );
  expect(await examine("resetdbs db=0", `/1${others}`)).toMatch(
    /^warning +reachable .* refuses database 1 \(NOPERM No permissions to access database\)/,
  );
  // Valkey uses the same words for a command in database 0.
  for (const path of ["", others])
    expect(await examine("resetdbs db=1", path)).toMatch(
      /^error +reachable +\S+ does not answer: NOPERM No permissions to access database\n/,
    );
  expect(await examine("resetdbs db=1 -select", `/1${others}`)).toMatch(
    /^error +reachable .* refuses database 1 .*'select'.* Another problem: .* to access database\n/,
  );
});

it("a single server that lacks the database is not called a Cluster", async () => {
  await using pool = await startServers(1);
  expect(await call("status job", `${pool.servers[0]!.url}/99`)).toEqual({
    code: 69,
    text: expect.not.stringContaining("Cluster"),
  });
});

it("each command names the setting that a Cluster of one server needs, and works with it", async () => {
  await using cluster = await startCluster(1, { args: ["--cluster-announce-ip", ""] });
  const server = cluster.servers[0]!;
  for (const line of [...COMMANDS, "doctor"]) {
    const { code, text } = await call(line, `${server.url}/1`);
    expect(text, line).toContain("Set cluster-announce-ip");
    expect(text.match(REFUSAL), line).toHaveLength(1);
    expect(text, line).not.toContain("TLS");
    expect(code, line).toBe(line === "doctor" ? 1 : 69);
  }
  await server.command("CONFIG", "SET", "cluster-announce-ip", server.host);
  expect(await call("run job -- true", server.url)).toEqual({ code: 0, text: "" });
});
