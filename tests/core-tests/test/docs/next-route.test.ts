import { once } from "node:events";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { pollUntil, spawnScript, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished } from "vitest";
import { buildProgram } from "./run-block.ts";

it("the Next.js recipe answers with the report, and with 409 while it is being built", async () => {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const { url } = pool.servers[0]!;
  const redis = new Redis(url);
  onTestFinished(() => redis.disconnect());
  const other = new Redlock([ioredisNode(redis)], { ttlMs: 120_000, nodeTimeoutMs: 5_000 });
  onTestFinished(() => other.close());

  const route = await buildProgram("docs/guides/recipes.md", "app/api/report/route.ts");
  const server = new URL("serve-route.mjs", import.meta.url);
  const program = spawnScript(server, [route.href], { REDIS_URL: url });
  onTestFinished(() => void program.kill("SIGKILL"));
  const [port] = await once(program.stdout, "data");
  const post = () => fetch(`http://127.0.0.1:${Number(port)}/`, { method: "POST" });
  // Until it is connected, the program gets no lock. That takes seconds on a busy machine.
  const build = () => post().then((response) => response.ok && response);
  const built = await pollUntil("the report is built", build, { timeoutMs: 50_000 });
  expect(await built.json()).toEqual({ builtAt: expect.any(String) });
  const lease = await other.acquire("report:daily");
  expect((await post()).status).toBe(409);
  await lease.release();
});
