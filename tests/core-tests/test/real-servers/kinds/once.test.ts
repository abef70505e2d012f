import { inspect } from "node:util";
import { forget, once, Redlock } from "@redlatch/core";
import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { connect } from "../harness/ioredis.ts";
import { SETUPS } from "./setups.ts";

const KEEP = { keepMs: 60_000 };
const setups = Object.entries(SETUPS).filter(
  ([name, { refuses }]) => !name.includes("ACL") && !refuses,
);

it.each(setups)("once gives several processes one value: %s", async (_, setup) => {
  const deployment = await setup.start();
  onTestFinished(async () => void (await deployment.stop()));
  const open = async () => {
    const clients = await deployment.connect("fenced mutex", "a");
    const redlock = new Redlock(
      clients.map(({ node }) => node),
      { ttlMs: 60_000, nodeTimeoutMs: 10_000, waitMs: 60_000, ...setup.options },
    );
    onTestFinished(async () => {
      await redlock.close();
      for (const client of clients) await client.close();
    });
    if (setup.options?.restartGuard) await redlock.trustNodes();
    return redlock;
  };
  const redlocks = [await open(), await open(), await open()];
  const text = "é\n".repeat(50_000);
  let runs = 0;
  for (const run of [1, 2]) {
    const results = await Promise.all(
      redlocks.map((redlock) => once(redlock, "a", KEEP, () => ({ run: ++runs, text }))),
    );
    for (const { value } of results) expect([value.run, value.text === text]).toEqual([run, true]);
    await forget(redlocks[0]!, "a");
  }
});

it("once stores a value after forget with an ACL that names only the lock, the fence and the record", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  const keys = ["", "fence-4b6a:", "result-00gd0:"].map((prefix) => `~${prefix}lock:once:a`);
  await server.command("ACL", "SETUSER", "default", "resetkeys", ...keys);
  const { node, close } = await connect(server.url, server.name);
  onTestFinished(async () => void (await close()));
  await using redlock = new Redlock([node], { nodeTimeoutMs: 2_000 });
  await forget(redlock, "a");
  for (const ran of [true, false])
    expect(await once(redlock, "a", KEEP, () => 1)).toEqual({ value: 1, ran });
  expect(await server.command("PTTL", "result-00gd0:lock:once:a")).toBeGreaterThan(86_000_000);
});

it("the error of a server that refuses the value does not show it", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  const { node, close } = await connect(server.url, server.name);
  const redlock = new Redlock([node], { nodeTimeoutMs: 2_000 });
  const events: unknown[] = [];
  for (const name of ["nodeFailed", "released"] as const)
    redlock.on(name, (event) => events.push(event));
  const work = () => server.command("ACL", "SETUSER", "default", "-set").then(() => "s3cret");
  const error = await once(redlock, "a", KEEP, work).catch((error) => error);
  await redlock.close();
  await close();
  expect(error).toMatchObject({ code: "RESULT_NOT_STORED", value: "s3cret" });
  expect(inspect([error, events], { depth: null })).not.toContain("s3cret");
});
