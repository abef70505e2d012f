import { fillServer, type ServerPool, startCluster, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { PERMISSIONS } from "../src/connection/acl.ts";
import { FIRST_CONTACT_MS } from "../src/connection/link.ts";
import { onEachShard } from "../src/doctor/each-shard.ts";
import { error, note, type Problem, warning } from "../src/doctor/finding.ts";
import type { Server } from "../src/doctor/server.ts";
import { callRedlatch } from "./call-redlatch.ts";

let cluster: ServerPool;
beforeAll(async () => {
  cluster = await startCluster(3);
});
afterAll(() => cluster?.stop());

const doctor = (options: string, environment = {}) =>
  callRedlatch(`doctor ${options}`, { REDLATCH_NODES: cluster.servers[0]!.url, ...environment })
    .ended;

it("doctor does not let a restart guard excuse a Cluster without persistence", async () => {
  const environment = { REDLATCH_RESTART_GUARD: "30s" };
  expect(await doctor("--strict --only persistence", environment)).toEqual({
    code: 1,
    text: expect.stringMatching(/each of its masters forgets locks .* second holder\. /),
  });
});

it("doctor names every master of a Cluster that has a problem", async () => {
  const [first, , third] = cluster.servers;
  for (const server of [first!, third!]) {
    await server.command("CONFIG", "SET", "maxmemory", "1gb");
    await server.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
  }
  const { text } = await doctor("--only eviction");
  const [, masters = ""] = /each of its masters (.*) may delete locks/.exec(text) ?? [];
  const expected = [first!, third!].map(({ host, port }) => `${host}:${port}`);
  expect(masters.split(", ").sort()).toEqual(expected.sort());
});

it("doctor tells a user who lists several servers of a Cluster to name only one", async () => {
  const environment = { REDLATCH_NODES: cluster.servers.map(({ url }) => url).join() };
  expect(await doctor("--only same-server", environment)).toEqual({
    code: 1,
    text: expect.stringContaining("part of the same Cluster: name only one of them"),
  });
});

it("doctor sees without INFO that the masters of a Cluster are not replicas", async () => {
  const permissions = [...PERMISSIONS.locks.split(" "), "+cluster|slots"];
  for (const server of cluster.servers)
    await server.command("ACL", "SETUSER", "plain", "on", ">s3cret", ...permissions);
  const url = cluster.servers[0]!.url.replace("//", "//plain:s3cret@");
  const { text } = await doctor("--only locks", { REDLATCH_NODES: url });
  expect(text).toMatch(/^ok +replica$/m);
});

it.concurrent.for([
  { state: "hangs", fault: "hang", index: 1 },
  { state: "hangs", fault: "hang", index: 2 },
  { state: "is down", fault: "kill", index: 1 },
  { state: "is down", fault: "kill", index: 2 },
] as const)(
  "doctor names master $index of a Cluster if it $state",
  async ({ fault, index }, test) => {
    await using broken = await startCluster(3);
    const master = broken.servers[index]!;
    await master[fault]();
    const { code, text } = await doctor("--strict", { REDLATCH_NODES: broken.servers[0]!.url });
    test
      .expect(text)
      .toMatch(
        new RegExp(`^error +reachable .* its master ${master.host}:${master.port} does not answer`),
      );
    test.expect(code).toBe(1);
  },
);

it("doctor names the master for whose failure a Cluster is down", async () => {
  await using broken = await startCluster(3);
  const [first, second, master] = broken.servers;
  await master!.kill();
  for (const server of [first, second])
    await server!.command("CONFIG", "SET", "cluster-node-timeout", "500");
  await expect
    .poll(() => first!.command("CLUSTER", "INFO"), { timeout: 30_000 })
    .toContain("cluster_state:fail");
  const { text } = await doctor("--strict", { REDLATCH_NODES: first!.url });
  expect(text).toContain(`its master ${master!.host}:${master!.port} does not answer`);
});

it("doctor lists the likely causes if another master of a Cluster closes its connections", async () => {
  await using broken = await startCluster(2);
  const [first, second] = broken.servers;
  await fillServer(second!);
  const { text } = await doctor("--strict", { REDLATCH_NODES: first!.url });
  expect(text).toMatch(new RegExp(`its master \\S+:${second!.port} does not answer: .*maxclients`));
});

it("doctor reports a stopped server without waiting to learn whether it is a Cluster", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  await server.kill();
  const startMs = performance.now();
  const { text } = await doctor("--strict", { REDLATCH_NODES: server.url });
  expect(text).toMatch(/^error +reachable/);
  expect(performance.now() - startMs).toBeLessThan(FIRST_CONTACT_MS);
});

/** Runs a check on a Cluster whose masters, which are named 0, 1 and so on, have these results. */
function checkMasters(...results: (Problem | Error | undefined)[]) {
  const shards = results.map((_, index) => ({ node: { name: `${index}` } }));
  const check = onEachShard(async ({ node }) => {
    const result = results[Number(node.name)];
    if (result instanceof Error) throw result;
    return result;
  });
  return check({ findShards: async () => shards } as unknown as Server);
}

it("an error of one master is not hidden by a warning or a refusal of another", async () => {
  const found = await checkMasters(warning("is slow"), new Error("NOPERM"), error("is broken"));
  expect(found).toEqual(error("its master 2 is broken"));
});

it("a check does not pass a Cluster if one master has refused it", async () => {
  const found = checkMasters(undefined, note("is fine"), new Error("NOPERM"));
  await expect(found).rejects.toThrow("NOPERM");
});
