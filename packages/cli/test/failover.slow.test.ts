import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { follow, type RealServer, startForwarder, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

function createPath(): string {
  const folder = mkdtempSync(join(tmpdir(), "redlatch-failover-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, "file");
}

it("a job keeps its lock through a planned failover behind one address", async () => {
  await using pool = await startServers(2);
  const [old, next] = pool.servers as [RealServer, RealServer];
  await follow(next, old);
  const target = { host: old.host, port: old.port };
  await using endpoint = await startForwarder(target);
  const done = createPath();
  const job = [
    "sh",
    "-c",
    `echo began; for i in $(seq 600); do [ -e ${done} ] && exit; sleep 0.1; done`,
  ];
  const { hears, closed, said } = startRedlatch(
    ["run", "--ttl", "6s", "--min-replicas", "1", "job", "--", ...job],
    { REDLATCH_NODES: `redis://127.0.0.1:${endpoint.port}` },
  );
  await hears(/(began)/);
  await next.command("REPLICAOF", "NO", "ONE");
  target.port = next.port;
  await follow(old, next);
  const readExpiry = async () => Number(await next.command("PEXPIRETIME", "lock:job"));
  const expiry = await readExpiry();
  await expect.poll(readExpiry).toBeGreaterThan(expiry);
  writeFileSync(done, "");
  expect([await closed, said.stderr]).toEqual([[0, null], ""]);
  expect(await next.command("EXISTS", "lock:job")).toBe(0);
});

it("run and elect name the replicas if they stop a job because a replica has gone", async () => {
  await using pool = await startServers(2);
  const [master, replica] = pool.servers as [RealServer, RealServer];
  await follow(replica, master);
  // A new replica gets writes only after its first acknowledgement.
  await master.command("SET", "probe", "1");
  await expect.poll(() => replica.command("EXISTS", "probe")).toBe(1);
  const job = ["sh", "-c", "echo began; exec sleep 60"];
  const programs = ["run", "elect"].map((name) =>
    startRedlatch([name, "--ttl", "6s", "--grace", "500ms", name, "--", ...job], {
      REDLATCH_NODES: master.url,
      REDLATCH_MIN_REPLICAS: "1",
    }),
  );
  await Promise.all(programs.map(({ hears }) => hears(/(began)/)));
  await replica.kill();
  for (const { closed, said } of programs) {
    expect(await closed).toEqual([70, null]);
    expect(said.stderr).toMatch(/^error: (?=.*stopped the command).*replicas \(minReplicas\)/m);
  }
});

it("without enough replicas no job runs, but status still works", async () => {
  await using pool = await startServers(1);
  const environment = { REDLATCH_NODES: pool.servers[0]!.url, REDLATCH_MIN_REPLICAS: "1" };
  const ran = createPath();
  const run = startRedlatch(["run", "job", "--", "touch", ran], environment);
  const status = startRedlatch(["status", "other"], environment);
  await Promise.all([run.closed, status.closed]);
  expect(await run.closed).toEqual([69, null]);
  expect(run.said.stderr).toContain("0 of 1 replicas");
  expect(existsSync(ran)).toBe(false);
  expect(status.said.stdout).toContain("free");
});

it("a number of replicas that is wrong, or cannot work, is wrong usage", async () => {
  const job = ["job", "--", "true"];
  const fromVariable = startRedlatch(["run", ...job], {
    REDLATCH_NODES: "redis://127.0.0.1:1",
    REDLATCH_MIN_REPLICAS: "yes",
  });
  const overHttp = await runRedlatch(
    "https://:token@127.0.0.1:1",
    "run",
    "--min-replicas=1",
    ...job,
  );
  expect(overHttp).toMatchObject({ code: 64, stderr: expect.stringContaining("over HTTP") });
  expect(await fromVariable.closed).toEqual([64, null]);
  expect(fromVariable.said.stderr).toContain("REDLATCH_MIN_REPLICAS");
});
