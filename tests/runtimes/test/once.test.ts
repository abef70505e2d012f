import { expect, it } from "vitest";
import { runProgram } from "../src/run-program.ts";
import { bun, deno } from "../src/runtimes.ts";
import { startBoth } from "../src/servers.ts";
import { runWorker } from "../src/worker.ts";

// These adapters send the value as a Buffer that prints as a placeholder. Each runtime has its own Buffer and sockets.
const DRIVERS = ["ioredis", "node-redis"];
const value = "é€🔒".repeat(3_000);

it.each([deno, bun].flatMap((runtime) => DRIVERS.map((driver) => ({ runtime, driver }))))(
  "Redis gets the exact value of once from $runtime.name over $driver",
  async ({ runtime, driver }) => {
    await using servers = await startBoth(1);
    const told = JSON.stringify({ driver, servers: servers.told, value });
    expect(JSON.parse(await runProgram(runtime, "once.mjs", told))).toEqual({ value, ran: false });
  },
);

it.each(DRIVERS)("Redis gets the exact value of once from a Worker over %s", async (driver) => {
  await using servers = await startBoth(1);
  const options = { program: "once-worker.mjs", driver, nodejsCompat: true };
  expect(await runWorker(options, { servers: servers.told, value })).toEqual({ value, ran: false });
});
