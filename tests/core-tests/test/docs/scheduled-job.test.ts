import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { startServers } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { newestClients } from "../adapters/clients.ts";
import { runBlock } from "./run-block.ts";

const { everyMinute } = await runBlock<{
  everyMinute(redlock: Redlock, job: () => Promise<void>): Promise<void>;
}>("docs/guides/recipes.md", "scheduled-job.ts");

describe.each(newestClients)("over $driver", ({ connect }) => {
  it.each([
    ["stalls", "hang", "resume"],
    ["restarts", "kill", "restart"],
  ] as const)(
    "one of three machines runs the recipe's job if Redis %s when it is due",
    async (_, begin, end) => {
      const pool = await startServers(1);
      onTestFinished(() => pool.stop());
      const server = pool.servers[0]!;
      const machines = Array.from({ length: 3 }, () => new Redlock([connect(server.url)]));
      await Promise.all(machines.map((redlock) => redlock.using("connects", () => {})));
      const job = vi.fn(async () => {});

      await server[begin]();
      const outage = sleep(1_200).then(() => server[end]());
      await Promise.all([outage, ...machines.map((redlock) => everyMinute(redlock, job))]);

      expect(job).toHaveBeenCalledOnce();
      await Promise.all(machines.map((redlock) => redlock.close()));
    },
  );
});
