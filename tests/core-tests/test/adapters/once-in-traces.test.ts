import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { inspect } from "node:util";
import { defineNode, forget, once, type RedisNode, Redlock } from "@redlatch/core";
import {
  type RealServer,
  type ServerPool,
  startCluster,
  startSentinel,
  type WatchedServers,
} from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { adapterKinds, directly } from "./client-kinds.ts";
import { adapters, asApp, collectWarnings, newestClients, startServer } from "./clients.ts";

const PATIENT = { nodeTimeoutMs: 5_000, restartGuard: false } as const;
const KEEP = { keepMs: 60_000 };
const SECRET = "s3cret";
/** Has characters of two to four bytes, and is larger than the buffer of a socket. */
const VALUE = `${SECRET} é\r\n€🔒`.repeat(10_000);

let watched: WatchedServers;
let cluster: ServerPool;

beforeAll(async () => {
  [watched, cluster] = await Promise.all([startSentinel(), startCluster(1)]);
});
afterAll(() => Promise.all([watched?.stop(), cluster?.stop()]));

/** Collects the arguments that the tracing channels of both drivers publish during one test. */
function collectTraces(): string[] {
  const traces: string[] = [];
  const listener = (message: unknown) => traces.push((message as { args: [] }).args.join(" "));
  for (const driver of ["ioredis", "node-redis"]) {
    subscribe(`tracing:${driver}:command:start`, listener);
    onTestFinished(() => void unsubscribe(`tracing:${driver}:command:start`, listener));
  }
  return traces;
}

/** Checks that Redis gets the exact value, and that each traced store has a placeholder. */
async function expectHiddenStore(node: RedisNode, { isTraced = true } = {}): Promise<void> {
  const traces = collectTraces();
  const redlock = new Redlock([node], PATIENT);
  const key = crypto.randomUUID();
  // The second run follows a tombstone, so its command has other options.
  for (const value of [VALUE, SECRET]) {
    expect(await once(redlock, key, KEEP, () => value)).toEqual({ value, ran: true });
    expect(await once(redlock, key, KEEP, () => "again")).toEqual({ value, ran: false });
    await forget(redlock, key, { value });
  }
  await redlock.close();
  expect(traces.filter((trace) => trace.includes(SECRET))).toHaveLength(0);
  if (isTraced) expect(traces).toContainEqual(expect.stringContaining(" record ? recordTtl "));
}

it.each(adapterKinds)(
  "Redis gets the value of once, and traces get a placeholder, also after NOSCRIPT, over $kind",
  async ({ open, topology, isNewest }) => {
    const server = (topology === "cluster" ? cluster : watched).servers[0] as RealServer;
    await server.command("SCRIPT", "FLUSH");
    const client = open({ ...directly(server), sentinel: watched.sentinel.port });
    onTestFinished(() => client.close());
    await client.ready;
    // Early releases of the older majors have no tracing channels.
    await expectHiddenStore(client.createNode(), { isTraced: isNewest });
  },
);

describe.each(adapters.filter(({ driver }) => !driver.endsWith(" 5")))(
  "over $driver",
  ({ open }) => {
    it("traces do not show the value of once with minReplicas", async () => {
      const client = open(watched.servers[0]!.url);
      await client.ready;
      await expectHiddenStore(client.createNode({ minReplicas: 1, timeoutMs: 10_000 }));
    });

    it("traces do not show the value of once while the user's connection stands in", async () => {
      const warnings = collectWarnings();
      const server = await startServer();
      const client = open(asApp(server));
      await client.ready;
      await server.command("ACL", "SETUSER", "app", "<old", ">new");
      await expectHiddenStore(client.createNode());
      expect(warnings).toEqual([expect.stringContaining("share your client's connection")]);
    });

    it("traces do not show a value of once that is sent again, or copied to a node that lacks it", async () => {
      const traces = collectTraces();
      const client = open(watched.servers[0]!.url);
      await client.ready;
      const [node, memory] = [client.createNode(), memoryNode()];
      const [repeated, copied] = [crypto.randomUUID(), crypto.randomUUID()];

      let stores = 0;
      const losingFirstStore = defineNode(node.name, (command, options) => {
        if (command.includes("record")) stores++;
        return stores === 1 ? Promise.reject(new Error("lost")) : node.send(command, options);
      });
      const runner = new Redlock([losingFirstStore], PATIENT);
      runner.on("nodeFailed", () => {});
      await once(runner, repeated, KEEP, () => SECRET);
      await runner.close();

      await once(new Redlock([memory]), copied, KEEP, () => SECRET);
      const reader = new Redlock([node, memory], { ...PATIENT, onNodeListMismatch: "ignore" });
      await once(reader, copied, KEEP, () => "again");
      await reader.close();

      for (const key of [repeated, copied]) {
        expect(await client.call("GET", `result-00gd0:lock:once:${key}`)).toContain(SECRET);
        expect(traces).toContainEqual(expect.stringMatching(`${key}.* record \\? `));
      }
      expect(traces.join()).not.toContain(SECRET);
    });
  },
);

it("the error with which ioredis rejects a store does not show the value to a tracer", async () => {
  const errors: { command?: { args: unknown[] } }[] = [];
  const listener = (message: unknown) => errors.push((message as { error: object }).error);
  subscribe("tracing:ioredis:command:error", listener);
  onTestFinished(() => void unsubscribe("tracing:ioredis:command:error", listener));
  await watched.servers[0]!.command("SCRIPT", "FLUSH");
  const { connect } = newestClients.find(({ driver }) => driver.startsWith("ioredis"))!;
  await expectHiddenStore(connect(watched.servers[0]!.url));

  const args = errors.find(({ command }) => command?.args.includes("record"))!.command!.args;
  const record = args[args.indexOf("record") + 1];
  expect([String(record), JSON.stringify(record), inspect(record)]).toEqual(["?", '"?"', "?"]);
});

it("a custom driver gets the value of once as a string", async () => {
  const memory = memoryNode();
  const words: unknown[] = [];
  const node = defineNode("custom", (command) => {
    words.push(...command);
    return memory.send(command);
  });
  await once(new Redlock([node]), "a", KEEP, () => SECRET);
  expect(words.filter((word) => typeof word !== "string")).toEqual([]);
  expect(words).toContainEqual(expect.stringContaining(SECRET));
});

it("the driver of a supervisedNode, which writes strings, stores the value of once", async () => {
  const { connect } = newestClients.find(({ driver }) => driver === "supervisedNode")!;
  await expectHiddenStore(connect(watched.servers[0]!.url), { isTraced: false });
});
