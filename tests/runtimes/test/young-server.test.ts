import { once } from "node:events";
import { createInterface } from "node:readline";
import { startServers } from "@redlatch/test-servers";
import { it } from "vitest";
import { startProgram } from "../src/run-program.ts";
import { bun, deno, node } from "../src/runtimes.ts";

const LEAST_AGE_MS = 500;

it.concurrent.for([
  { runtime: node, driver: "ioredis", timers: "fake" },
  { runtime: node, driver: "node-redis", timers: "fake" },
  { runtime: deno, driver: "ioredis", timers: "real" },
  { runtime: deno, driver: "node-redis", timers: "real" },
  { runtime: bun, driver: "ioredis", timers: "real" },
  { runtime: bun, driver: "bun", timers: "real" },
])(
  "on $runtime.name with $driver and $timers timers, a try waits for a server that has just started, and the program ends",
  async ({ runtime, driver, timers }, { expect, onTestFinished }) => {
    await using pool = await startServers(1);
    const server = pool.servers[0]!;
    await server.kill();
    const settings = JSON.stringify({ driver, timers, url: server.url });
    const child = startProgram(runtime, "young-server.mjs", settings);
    onTestFinished(() => void child.kill());
    const ended = once(child, "close");
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
    expect((await lines.next()).value).toBe("loaded");

    const downMs = Date.now();
    await server.restart();
    child.stdin.end();
    const { result, reports } = JSON.parse(`${(await lines.next()).value}`);
    expect(result.value).toBeGreaterThan(downMs + LEAST_AGE_MS);
    expect(reports).toEqual([]);
    expect(await ended).toEqual([0, null]);
  },
);
