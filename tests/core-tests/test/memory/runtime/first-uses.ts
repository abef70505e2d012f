import { Redis as Upstash } from "@upstash/redis";
import { Redis } from "ioredis";
import { createClient } from "redis";

// biome-ignore lint/suspicious/noExplicitAny: The modules are imported by the names in their manifests.
type Use = (module: any) => unknown;

/** Nothing connects to this port. */
const ADDRESS = "127.0.0.1:1";

const node = { name: "a", send: async () => 0 };
const createIoredis = () => new Redis(`redis://${ADDRESS}`, { lazyConnect: true });

/** For each published module, the calls with which a program can begin. */
export const FIRST_USES: Record<string, Record<string, Use>> = {
  "@redlatch/core": {
    Redlock: ({ Redlock }) => new Redlock([node]),
    CounterElection: ({ CounterElection }) => new CounterElection(node, "a"),
  },
  "@redlatch/ioredis": { ioredisNode: ({ ioredisNode }) => ioredisNode(createIoredis()) },
  "@redlatch/redis": {
    nodeRedisNode: ({ nodeRedisNode }) =>
      nodeRedisNode(createClient({ url: `redis://${ADDRESS}` })),
  },
  "@redlatch/upstash": {
    upstashNode: ({ upstashNode }) =>
      upstashNode(new Upstash({ url: `http://${ADDRESS}`, token: "a" })),
  },
  "@redlatch/bun": {
    bunNode({ bunNode }) {
      Object.assign(globalThis, { Bun: { RedisClient: class {} } });
      return bunNode(`redis://${ADDRESS}`);
    },
  },
  "@redlatch/driver": { supervisedNode: ({ supervisedNode }) => supervisedNode("a", () => {}) },
  "@redlatch/redlock": { Redlock: ({ default: Redlock }) => new Redlock([createIoredis()]) },
  "@redlatch/redlock-4": { Redlock: ({ default: Redlock }) => new Redlock([createIoredis()]) },
  "@redlatch/redlock-4/redlock": { Redlock: ({ Redlock }) => new Redlock([createIoredis()]) },
  "@redlatch/redis-semaphore": {
    Mutex: ({ Mutex }) => new Mutex(createIoredis(), "a"),
    RedlockSemaphore: ({ RedlockSemaphore }) => new RedlockSemaphore([createIoredis()], "a", 2),
  },
  "@redlatch/testing": { memoryNode: ({ memoryNode }) => memoryNode() },
  "@redlatch/testing/conformance": {
    conformanceCases: ({ conformanceCases }) => conformanceCases[0].run(node),
    lockScenarios: ({ lockScenarios }) => lockScenarios[0].run([node]),
  },
  "@redlatch/testing/simulator": {
    simulate: ({ simulate }) => simulate({ seed: 1 }),
    simulateElections: ({ simulateElections }) => simulateElections({ seed: 1 }),
    simulateSharedLocks: ({ simulateSharedLocks }) => simulateSharedLocks({ seed: 1 }),
  },
  // These need a Redlock, so they only have to load.
  "@redlatch/opentelemetry": {},
  "@redlatch/reentrant": {},
};
