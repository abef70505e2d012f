// Compiled like a user's program, in every module resolution. Never run.

import { Redis as Upstash } from "@upstash/redis";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { Redlock } from "redlatch";
import { ioredisNode } from "redlatch/ioredis";
import { nodeRedisNode } from "redlatch/redis";
import { memoryNode, virtualClock } from "redlatch/testing";
import { conformanceCases, lockScenarios } from "redlatch/testing/conformance";
import { upstashNode } from "redlatch/upstash";

const clock = virtualClock();
export const redlock = new Redlock([
  ioredisNode(new Redis()),
  nodeRedisNode(createClient()),
  upstashNode(new Upstash({ url: "https://a.test", token: "t" })),
  memoryNode({ clock }),
]);

export const runs: Promise<void>[] = [
  ...conformanceCases.map(({ run }) => run(memoryNode())),
  ...lockScenarios.map(({ run }) => run([memoryNode()])),
];

// @ts-expect-error another library's client
ioredisNode(createClient());
// @ts-expect-error another library's client
nodeRedisNode(new Redis());
// @ts-expect-error another library's client
upstashNode(new Redis());
