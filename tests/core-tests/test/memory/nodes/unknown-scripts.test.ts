import type { RedisNode, Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it } from "vitest";
import { MUTEX_ACQUIRE } from "../../../../../packages/core/src/lua/scripts.generated.ts";
import { Deployment } from "../deployment.ts";

const NAMES = Array.from({ length: 20 }, (_, index) => `job:${index}`);

/** A process whose servers have none of its scripts. `sent` counts the commands that acquire, by their form. */
function setUp(adapt = (node: RedisNode) => node) {
  const world = new Deployment(1, 10);
  const sent = { texts: 0, hashes: 0 };
  const counting = (node: RedisNode): RedisNode => ({
    ...node,
    send(command, options) {
      if (command[1] === MUTEX_ACQUIRE.lua) sent.texts++;
      if (command[1] === MUTEX_ACQUIRE.sha) sent.hashes++;
      return node.send(command, options);
    },
  });
  return { world, sent, redlock: world.redlock({}, (node) => counting(adapt(node))) };
}

async function runBatch(world: Deployment, redlock: Redlock, names = NAMES) {
  const results = await world.run(
    Promise.all(names.map((name) => redlock.tryUsing(name, () => {}))),
  );
  expect(results.map(({ ran }) => ran)).not.toContain(false);
}

it("a batch sends the text of a script once, each time that the server has lost it", async () => {
  const { world, sent, redlock } = setUp();
  await runBatch(world, redlock);
  expect(sent).toEqual({ texts: 1, hashes: 20 + 19 });
  world.servers[0]!.execute(["SCRIPT", "FLUSH"]);
  await runBatch(world, redlock);
  expect(sent.texts).toBe(2);
});

it("each call of a small batch sends the text to a node that does not keep the order of commands", async () => {
  const { world, sent, redlock } = setUp((node) => ({ ...node, ordered: false }));
  await runBatch(world, redlock);
  expect(sent).toEqual({ texts: 20, hashes: 20 });
});

it("few calls of a large batch send the text to a Cluster, even if its shards answer one after the other", async () => {
  const shards = [memoryNode(), memoryNode(), memoryNode()];
  const { world, sent, redlock } = setUp((node) => ({
    ...node,
    ordered: false,
    async send(command, options) {
      const shard = Number(options.key.split(":").at(-1)) % shards.length;
      await world.sleep(10 + shard);
      return (shards[shard] ?? node).send(command, options);
    },
  }));
  const names = Array.from({ length: 900 }, (_, index) => `job:${index}`);
  await runBatch(world, redlock, names);
  expect(sent.texts).toBeLessThan(150);
});

it("a batch repeats a hash only once behind a proxy that has a server for each key", async () => {
  const shards = new Map(NAMES.map((name) => [`lock:${name}`, memoryNode()]));
  const { world, sent, redlock } = setUp((node) => ({
    ...node,
    async send(command, options) {
      await world.sleep(10);
      return (shards.get(options.key) ?? node).send(command, options);
    },
  }));
  await runBatch(world, redlock);
  expect(sent).toEqual({ texts: 20, hashes: 20 + 19 });
});

it("a call sends the text at once if the command that last carried it has been answered", async () => {
  const { world, sent, redlock } = setUp();
  await world.run(redlock.using("a", () => {}));
  world.servers[0]!.execute(["SCRIPT", "FLUSH"]);
  await world.run(redlock.using("a", () => {}));
  expect(sent).toEqual({ texts: 2, hashes: 2 });
});
