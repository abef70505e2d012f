import { defineNode, type RedisNode, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { editText, startCluster, startServers, tcpProxy } from "@redlatch/test-servers";
import { conformanceCases, silenceCases } from "@redlatch/testing/conformance";
import { Cluster, Redis } from "ioredis";
import { createClient } from "redis4";
import { expect, it, onTestFinished } from "vitest";
import { socketNode } from "../adapters/socket-driver.ts";
import { readSection } from "../procedures/manual.ts";
import { runBlock } from "./run-block.ts";

type Test = [name: string, options: { readonly timeout: number }, run: () => Promise<void>];

interface Snippet {
  readonly tests: Test[];
  testDriver(nodes: readonly RedisNode[], masters?: readonly RedisNode[]): void;
}

const ONE_LINE_DRIVER = readSection("guides/own-driver.md", "The one-line driver");

const COLLECT_TESTS = "export const tests = []; const test = (...args) => tests.push(args);";

const snippet = await runBlock<Snippet>(
  "docs/guides/own-driver.md",
  "test-driver.ts",
  undefined,
  (code) => editText(code, [/import \{ test \}.*/, COLLECT_TESTS]),
);

/** Returns the tests that the guide's snippet would give to a test runner. */
function listTests(...args: Parameters<Snippet["testDriver"]>): Test[] {
  snippet.testDriver(...args);
  return snippet.tests.splice(0);
}

function connect({ url }: { readonly url: string }): RedisNode {
  const node = socketNode(url);
  onTestFinished(() => node.close());
  return node;
}

it("the guide's snippet gives each test a minute or more, and its many cycles pass behind a round trip of 15 ms", async () => {
  await using pool = await startServers(1);
  await using proxy = await tcpProxy(pool.servers[0]!);
  proxy.delay(15);
  const tests = listTests([connect(proxy)]);
  expect(Math.min(...tests.map(([, { timeout }]) => timeout))).toBeGreaterThanOrEqual(60_000);
  const [, , run] = tests.find(([name]) => name.startsWith("many cycles"))!;
  await run();
});

it("the guide's snippet pauses every master of a Cluster, and its cases of silence pass there", async () => {
  await using pool = await startCluster(3);
  const cluster = new Cluster(pool.servers.map(({ host, port }) => ({ host, port })));
  onTestFinished(() => cluster.disconnect());
  await cluster.ping();
  const tests = listTests([ioredisNode(cluster)], pool.servers.map(connect));
  for (const { name } of silenceCases) {
    const [, , run] = tests.find((test) => test[0] === name)!;
    await run();
  }
  // A case may pass by chance if its key is on the only master that was paused.
  for (const server of pool.servers)
    expect(await server.command("INFO", "commandstats")).toContain("client|pause");
});

it("the guide's driver of one line passes the conformance cases on ioredis", async () => {
  const [, line] = /client, write `(.+?)`/.exec(ONE_LINE_DRIVER)!;
  const createNode = new Function("defineNode", "name", "client", `return ${line}`);
  await using pool = await startServers(1);
  const client = new Redis(pool.servers[0]!.url);
  onTestFinished(() => client.disconnect());
  const node = createNode(defineNode, "cache", client);
  for (const { name, run } of conformanceCases)
    await expect(run(node), name).resolves.toBeUndefined();
});

it.each([false, true])(
  "the guide's line for node-redis 4 takes and releases a lock with legacyMode %s",
  async (legacyMode) => {
    const [, line = ""] = /With node-redis 4, write `(.+?)`/.exec(ONE_LINE_DRIVER) ?? [];
    const [, method = ""] = /`legacyMode`,\scall\s`(.+?)`/.exec(ONE_LINE_DRIVER) ?? [];
    const code = legacyMode ? editText(line, ["client.sendCommand", method]) : line;
    await using pool = await startServers(1);
    const server = pool.servers[0]!;
    const client = createClient({ url: server.url, legacyMode });
    await client.connect();
    const createNode = new Function("defineNode", "name", "client", `return ${code}`);
    const redlock = new Redlock([createNode(defineNode, "cache", client)], {
      nodeTimeoutMs: 5_000,
    });
    const countKeys = () => server.command("EXISTS", "lock:a");
    try {
      expect([await redlock.using("a", countKeys), await countKeys()]).toEqual([1, 0]);
    } finally {
      await redlock.close();
      await client.disconnect();
    }
  },
);
