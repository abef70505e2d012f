import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { startServers, tcpProxy } from "@redlatch/test-servers";
import { it } from "vitest";
import { startProgram } from "../src/run-program.ts";
import { bun, deno } from "../src/runtimes.ts";
import { startBoth } from "../src/servers.ts";
import { tested, testedSupervisedNodes } from "../src/tested.ts";
import { withWorker } from "../src/worker.ts";

it.concurrent.for(["ioredis", "node-redis", "upstash"])(
  "the requests of a Worker take, extend and release a lock by its owner over %s",
  async (driver, { expect }) => {
    await using servers = await startBoth();
    const options = { program: "by-owner.mjs", driver, nodejsCompat: driver !== "upstash" };
    await withWorker(options, async (ask) => {
      const request = (call: string, owner: string) => ask({ servers: servers.told, call, owner });
      expect(await request("tryAcquireOrExtendByOwner", "tab")).toBe(true);
      expect(await request("tryAcquireOrExtendByOwner", "rival")).toBe(false);
      expect(await request("extendByOwner", "tab")).toBe(true);
      expect(await request("tryAcquireOrExtendByOwner", "tab")).toBe(true);
      expect(await request("releaseByOwner", "rival")).toBe("expired");
      expect(await request("releaseByOwner", "tab")).toBe("released");
      expect(await request("extendByOwner", "tab")).toBe(false);
      expect(await request("tryAcquireOrExtendByOwner", "rival")).toBe(true);
    });
  },
);

it.concurrent("a Worker's lock by owner reaches a distant server after the response", async ({
  expect,
}) => {
  await using pool = await startServers(3);
  const distant = pool.servers[2]!;
  await using proxy = await tcpProxy(distant);
  proxy.delay(200);
  const servers = pool.servers.map(({ name, url }) => ({
    name,
    url: url === distant.url ? proxy.url : url,
  }));
  await withWorker(
    { program: "by-owner.mjs", driver: "ioredis", nodejsCompat: true },
    async (ask) => {
      expect(await ask({ servers, call: "tryAcquireOrExtendByOwner", owner: "tab" })).toBe(true);
      await expect
        .poll(() => distant.command("GET", "lock:a"), { timeout: 10_000 })
        .toMatch(/:tab$/);
    },
  );
});

it.concurrent.for([
  ...tested.Deno.map((driver) => ({ runtime: deno, driver })),
  ...[...tested.Bun, testedSupervisedNodes.Bun].map((driver) => ({ runtime: bun, driver })),
])(
  "a release by owner outlasts restarts, and lets $runtime.name end, over $driver",
  async ({ runtime, driver }, { expect, onTestFinished }) => {
    await using servers = await startBoth(3, { persistence: "aof-always" });
    const [first, second] = servers.real;
    const child = startProgram(
      runtime,
      "release-by-owner.mjs",
      JSON.stringify({ driver, servers: servers.told }),
    );
    onTestFinished(() => void child.kill("SIGKILL"));
    const ended = once(child, "exit");
    const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const ask = async (call: string) => {
      child.stdin.write(`${call}\n`);
      return (await answers.next()).value;
    };
    const untilKeysAre = (count: number) =>
      expect
        .poll(
          () =>
            Promise.all(servers.real.map((server) => server.command("EXISTS", "lock:a", "lock:b"))),
          { timeout: 45_000 },
        )
        .toEqual([count, count, count]);
    expect([await ask("take a"), await ask("take b")]).toEqual(["true", "true"]);
    await untilKeysAre(2);

    await Promise.all([first!.kill(), second!.kill()]);
    const waiting = ask("release a");
    await sleep(1_000);
    await second!.restart();
    expect(await waiting).toBe("released");
    await sleep(1_500);
    await first!.restart();
    await untilKeysAre(1);

    await first!.kill();
    expect(await ask("release b")).toBe("released");
    child.stdin.end();
    expect(await ended).toEqual([0, null]);
  },
);

it.concurrent.for(["ioredis", "upstash"])(
  "a Worker's release by owner waits for a server that restarts, over %s",
  async (driver, { expect }) => {
    await using servers = await startBoth(1, { persistence: "aof-always" });
    const server = servers.real[0]!;
    const options = { program: "by-owner.mjs", driver, nodejsCompat: driver !== "upstash" };
    await withWorker(options, async (ask) => {
      const request = { servers: servers.told, owner: "tab" };
      expect(await ask({ ...request, call: "tryAcquireOrExtendByOwner" })).toBe(true);
      await server.kill();
      const waiting = ask({ ...request, call: "releaseByOwner", outageWaitMs: 60_000 });
      await sleep(1_000);
      await server.restart();
      expect(await waiting).toBe("released");
    });
  },
);
