import {
  freePort,
  type RealServer,
  replicate,
  requireProgram,
  startCluster,
  startServers,
} from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { runRedlatch } from "../../../../../packages/cli/test/start-redlatch.ts";

const COMMANDS = ["run job -- true", "status job", "list", "release --force job"];
const AMBIGUOUS = "Cluster clients ignore the database in a URL";

async function call(line: string, nodes: string) {
  const { code, stdout, stderr } = await runRedlatch(nodes, ...line.split(" "));
  return { code, text: stdout + stderr };
}

const startValkey = (databases: number) =>
  startCluster(2, {
    program: requireProgram("valkey"),
    args: ["--cluster-databases", `${databases}`],
  });

const listKeys = async (servers: readonly RealServer[]) =>
  `${await Promise.all(servers.map((server) => server.command("INFO", "keyspace")))}`.match(
    /^db\d+/gm,
  ) ?? [];

it.for(["redis-6", "redis-8"] as const)(
  "commands work on a Cluster of %s, which has no databases, whatever its address names",
  async (name) => {
    await using cluster = await startCluster(2, {
      program: requireProgram(name),
      password: "s3cret",
    });
    const [first, second] = cluster.servers;
    for (const nodes of [`${first!.url}/1`, `${first!.url}/1?cluster=127.0.0.1:${second!.port}`])
      for (const line of COMMANDS)
        expect(await call(line, nodes), line).toEqual({
          code: 0,
          text: expect.not.stringContaining("database"),
        });
    const { text } = await call("doctor --only locks", `${first!.url}/1`);
    expect(text).toMatch(
      /^note +reachable .* without databases.*\nok +replica\nok +locks\n0 errors, 0 warnings\n$/,
    );
  },
);

it("each command refuses a database in the URL of a Cluster of Valkey, and stores nothing", async () => {
  await using cluster = await startValkey(2);
  const { url, host, port } = cluster.servers[0]!;
  const others = ["run --wait 1h job -- true", "elect job -- true", "watch job", "doctor"];
  for (const line of [...COMMANDS, ...others]) {
    const { code, text } = await call(line, `${url}/1`);
    expect(code, line).toBe(line === "doctor" ? 1 : 64);
    expect(text.split(AMBIGUOUS), line).toHaveLength(2);
    expect(text, line).toMatch(
      new RegExp(`add \\?cluster=${host}:${port} .* in place.* first stop all`),
    );
  }
  expect(await call("status job", `${url}?db=1`)).toMatchObject({ code: 64 });
  expect(await listKeys(cluster.servers)).toEqual([]);
  expect(await call("run job -- true", `${url}/0`)).toEqual({ code: 0, text: "" });
});

it("with ?cluster=, commands use the database in the address of a Cluster of Valkey", async () => {
  await using cluster = await startValkey(2);
  const { url, host, port } = cluster.servers[0]!;
  for (const line of [...COMMANDS, "doctor"]) {
    expect(await call(line, `${url}/1?cluster=${host}:${port}`), line).toEqual({
      code: 0,
      text: expect.not.stringContaining("database"),
    });
  }
  expect(new Set(await listKeys(cluster.servers))).toEqual(new Set(["db1"]));
});

it("a Cluster of Valkey that answers only after the start gives no lock in the database of its URL", async () => {
  await using cluster = await startValkey(2);
  await using pool = await startServers(2);
  const [late] = cluster.servers;
  const [good, taken] = pool.servers;
  await taken!.command("SET", "lock:job", "other");
  await late!.hang();
  const ended = call(
    "run --verbose --wait 4s job -- true",
    `${late!.url}/1,${good!.url},${taken!.url}`,
  );
  await expect
    .poll(() => good!.command("INFO", "commandstats"), { timeout: 30_000 })
    .toContain("evalsha");
  await late!.resume();
  expect([69, 75]).toContain((await ended).code);
  expect(await listKeys(cluster.servers)).toEqual([]);
});

it("each command refuses a database that a Cluster of Valkey lacks", async () => {
  await using cluster = await startValkey(1);
  for (const line of [...COMMANDS, "run --wait 1h job -- true", "doctor"]) {
    expect(await call(line, `${cluster.servers[0]!.url}/1`), line).toEqual({
      code: line === "doctor" ? 1 : 64,
      text: expect.stringContaining(
        "the Cluster refuses database 1 (ERR DB index is out of range). If",
      ),
    });
  }
  expect(await listKeys(cluster.servers)).toEqual([]);
});

it("with ?cluster=, no command falls back on database 0 if a Cluster of Valkey refuses its database", async () => {
  await using cluster = await startValkey(2);
  const first = cluster.servers[0]!;
  const others = `?cluster=127.0.0.1:${first.port}`;
  await first.command("SET", "lock:job", "other");
  for (const server of cluster.servers)
    await server.command("ACL", "SETUSER", "app", "on", ">s3cret", "~*", "+@all", "db=0");
  const addresses = [
    `${first.url}/2${others}`,
    `redis://127.0.0.1:${await freePort()}/2${others}`,
    `${first.url.replace("//", "//app:s3cret@")}/1${others}`,
  ];
  for (const nodes of addresses) {
    for (const line of [...COMMANDS, "doctor"]) {
      expect(await call(line, nodes), `${line} on ${nodes}`).toEqual({
        code: line === "doctor" ? 1 : 64,
        text: expect.stringContaining("the Cluster refuses database"),
      });
    }
  }
  expect(await first.command("GET", "lock:job")).toBe("other");
});

it("a master that hangs does not stop locks on another one in the database of a Cluster", async () => {
  await using cluster = await startValkey(2);
  const [first, second] = cluster.servers;
  await second!.hang();
  const nodes = `${first!.url}/1?cluster=127.0.0.1:${first!.port}`;
  expect(await call("run --on-node-list-mismatch ignore job -- true", nodes)).toEqual({
    code: 0,
    text: "",
  });
});

it.for([
  ["redis-6", "-select", "/1", /'select' command.*allow \+select/],
  ["redis-8", "-select", "/1", /'select' command.*allow \+select/],
  ["valkey", "db=0", "/1", /to access database.*Use a database/],
  ["valkey", "db=1", "", /to access database.*Name the database/],
] as const)(
  "on %s with the ACL rule %s, run and elect blame the database",
  async ([name, rule, path, cause]) => {
    await using pool = await startServers(1, { program: requireProgram(name) });
    const server = pool.servers[0]!;
    await server.command("ACL", "SETUSER", "app", "on", ">s3cret", "~*", "+@all", rule);
    const nodes = server.url.replace("//", "//app:s3cret@") + path;
    for (const command of ["run", "run --no-fencing", "run --shared", "elect"]) {
      const { code, text } = await call(`${command} job -- true`, nodes);
      expect(text, command).toMatch(/^error: the servers deny the database /);
      expect(text, command).toMatch(cause);
      expect(text, command).not.toMatch(/fencing|\+time|not supported/);
      expect(code, command).toBe(69);
    }
  },
);

it("a server without HELLO gives locks in the database of its URL", async () => {
  await using pool = await startServers(1, { args: ["--rename-command", "HELLO", "HIDDEN"] });
  expect(await call("run job -- true", `${pool.servers[0]!.url}/1?protocol=2`)).toEqual({
    code: 0,
    text: "",
  });
  expect(await listKeys(pool.servers)).toEqual(["db1"]);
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
  expect(await examine("resetdbs db=0", "/1")).toMatch(
    /^error +reachable .* refuses database 1 \(NOPERM No permissions to access database\)/,
  );
  // Valkey uses the same words for a command in database 0.
  for (const path of ["", others])
    expect(await examine("resetdbs db=1", path)).toMatch(
      /^error +reachable +\S+ does not answer: NOPERM No permissions to access database\n/,
    );
  expect(await examine("resetdbs db=1 -select", "/1")).toMatch(
    /^error +reachable .* refuses database 1 .*'select'/,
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
    expect(text, line).not.toContain("TLS");
    expect(text.includes("without databases"), line).toBe(line === "doctor");
    expect(code, line).toBe(line === "doctor" ? 1 : 69);
  }
  await server.command("CONFIG", "SET", "cluster-announce-ip", server.host);
  expect(await call("run job -- true", server.url)).toEqual({ code: 0, text: "" });
});
