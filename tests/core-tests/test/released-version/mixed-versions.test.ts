import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { freePort, restServer, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { useBuilds } from "./build.ts";
import { bothOrders, withNewest } from "./releases.ts";

const builds = useBuilds();

const notSent = { code: "QUORUM_UNREACHABLE", scripts: 1 };
const connecting = {
  message: expect.stringContaining("(if connecting is slow, raise nodeTimeoutMs)"),
};

it.each(bothOrders(withNewest("moved-tombstones")))(
  "the core of %s understands the errors of the adapters of %s",
  async (core, adapters) => {
    const pool = await startServers(1);
    onTestFinished(() => pool.stop());
    const server = pool.servers[0]!;
    const rest = await restServer(server, { token: "token" });
    onTestFinished(() => rest.stop());

    const program = builds.mixedProgram({ core, adapters }, "error-calls");
    const ports = [server.port, new URL(rest.url).port, await freePort()].map(String);
    const env = { ...process.env, NODE_OPTIONS: "" };
    const { stdout } = await promisify(execFile)(process.execPath, [program, ...ports], { env });

    expect(JSON.parse(stdout)).toMatchObject({
      // No undo follows an attempt that was not sent.
      "ioredis: not sent": notSent,
      "nodeRedis: not sent": notSent,
      "upstash: not sent": notSent,
      // Even `tryAcquire` attempts again.
      "ioredis: connection lost": { hasLock: true },
      "nodeRedis: connection lost": { hasLock: true },
      "upstash: connection lost": { hasLock: true },
      "ioredis: connecting": connecting,
      "nodeRedis: connecting": connecting,
      "ioredis: has run": { hasRun: true },
      "nodeRedis: has run": { hasRun: true },
    });
    // The attempts that no replica has acknowledged are undone.
    expect(await server.command("KEYS", "*-unreplicated")).toEqual([]);
  },
);
