import type { RedisNode } from "@redlatch/core";
import { type ServerPool, startCluster, startServers } from "@redlatch/test-servers";
import { conformanceCases, lockScenarios, silenceCases } from "@redlatch/testing/conformance";
import { afterAll, beforeAll, describe, it, vi } from "vitest";
import { iovalkey } from "../../../../packages/ioredis/test/iovalkey.ts";
import { type ClientKind, directly, fromIoredis, kindsWith } from "./client-kinds.ts";

const host = "127.0.0.1";

const valkeyClient: ClientKind = {
  kind: "a client of iovalkey",
  topology: "server",
  isNewest: false,
  open: ({ via }) => fromIoredis(new iovalkey.Redis(via, host)),
};
const valkeyCluster: ClientKind = {
  kind: "a Cluster of iovalkey",
  topology: "cluster",
  isNewest: false,
  open: ({ via }) => fromIoredis(new iovalkey.Cluster([{ host, port: via }])),
};
const singles = [...kindsWith("server"), valkeyClient];

// The concurrent tests spend their time waiting.
vi.setConfig({ maxConcurrency: 8 });

let pool: ServerPool;
let cluster: ServerPool;

beforeAll(async () => {
  [pool, cluster] = await Promise.all([startServers(3), startCluster(3)]);
});
afterAll(() => Promise.all([pool?.stop(), cluster?.stop()]));

/** A busy machine can exceed the core's default timeout. The cases that wait for a timeout set their own. */
const withLongTimeout = (node: RedisNode): RedisNode =>
  Object.assign(node, { timeoutMs: node.timeoutMs ?? 10_000 });

/** Opens a client of each kind for the tests of a suite, each on another server. Returns the list of their nodes. */
function connectBeforeAll(kinds: readonly ClientKind[]): RedisNode[] {
  const nodes: RedisNode[] = [];
  beforeAll(async () => {
    const clients = kinds.map(({ open, topology }, index) =>
      open(directly((topology === "cluster" ? cluster : pool).servers[index]!)),
    );
    nodes.push(...clients.map(({ createNode }) => withLongTimeout(createNode())));
    await Promise.all(clients.map(({ ready }) => ready));
    return () => Promise.all(clients.map(({ close }) => close()));
  });
  return nodes;
}

describe.each([...singles, ...kindsWith("pool", "cluster"), valkeyCluster])("$kind", (kind) => {
  const nodes = connectBeforeAll([kind]);

  it.each(conformanceCases)("the driver $name", ({ run }) => run(nodes[0]!));
});

describe.concurrent.each([...singles, ...kindsWith("pool")])("$kind", ({ open }) => {
  it.for(silenceCases)("the driver $name", async ({ run }, { onTestFinished }) => {
    await using own = await startServers(1);
    const server = own.servers[0]!;
    const client = open(directly(server));
    onTestFinished(client.close);
    const node = client.createNode();
    await client.ready;
    const silence = async (ms: number) => {
      await server.hang();
      setTimeout(() => server.resume(), ms);
    };
    await run(node, { silence });
  });
});

describe.concurrent.each([
  ...singles
    .filter(({ isNewest }) => isNewest)
    .map((kind) => ({ kind: kind.kind, kinds: [kind, kind, kind] })),
  { kind: "the older majors and iovalkey", kinds: singles.filter(({ isNewest }) => !isNewest) },
])("over $kind", ({ kinds }) => {
  const nodes = connectBeforeAll(kinds);

  // The leases are long enough for a pause of a busy machine.
  it.each(lockScenarios)("with three servers $name", ({ run }) =>
    run(nodes, { cycles: 500, ttlMs: 6_000 }),
  );
});
