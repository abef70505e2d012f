import { createInterface } from "node:readline";
import { it } from "vitest";
import { startProgram } from "../src/run-program.ts";
import { deno } from "../src/runtimes.ts";
import { startBoth } from "../src/servers.ts";
import { tested } from "../src/tested.ts";
import { withWorker } from "../src/worker.ts";

it.concurrent("Deno.cron starts a run in a process for each driver, and one of them does it", async ({
  expect,
  onTestFinished,
}) => {
  await using servers = await startBoth();
  const denoWithCron = { ...deno, args: [...deno.args, "--unstable-cron"] };
  const results = new Map<string, string[]>();
  for (const driver of tested.Deno) {
    const told = JSON.stringify({ driver, servers: servers.told });
    const child = startProgram(denoWithCron, "deno-cron.mjs", told);
    onTestFinished(() => void child.kill("SIGKILL"));
    createInterface({ input: child.stdout }).on("line", (line) => {
      const [minute, result] = line.split(" ") as [string, string];
      results.set(minute, [...(results.get(minute) ?? []), result].sort());
    });
  }
  // A process that starts just after a full minute waits for the next one.
  const findRunOfAll = () => [...results.values()].find((run) => run.length === tested.Deno.length);
  await expect.poll(findRunOfAll, { timeout: 120_000 }).toBeDefined();
  expect(findRunOfAll()).toEqual([...tested.Deno.slice(1).map(() => "duplicate"), "ran"]);
});

it.concurrent.for(["ioredis", "node-redis", "upstash"])(
  "a Worker's scheduled handler does each run once over %s, although the trigger fires three times",
  async (driver, { expect }) => {
    await using servers = await startBoth();
    const options = { program: "scheduled-worker.mjs", driver, nodejsCompat: driver !== "upstash" };
    const times = ["2027-01-01T03:00:00.000Z", "2027-01-01T03:01:00.000Z"];
    await withWorker(options, async (ask, trigger) => {
      await ask(servers.told);
      for (const time of times) {
        await Promise.all([trigger(new Date(time)), trigger(new Date(time))]);
        await trigger(new Date(time));
      }
      const results = [...(await ask(servers.told))].sort();
      expect(results).toEqual([...times, ...Array(4).fill("duplicate")]);
    });
  },
);
