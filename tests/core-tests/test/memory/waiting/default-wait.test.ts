import { markPaused, type SendOptions } from "@redlatch/core/internal";
import { expect, it } from "vitest";
import { times } from "../../../tools/workloads/loads.ts";
import { Deployment } from "../deployment.ts";

function runThreeJobs(deployment: Deployment, redlock = deployment.redlock()): Promise<string[]> {
  const work = () => deployment.sleep(500).then(() => "done");
  return deployment.run(Promise.all(times(3, () => redlock.using("a", work))));
}

it("with default options, several jobs outlast the lock of a crashed holder", async () => {
  const deployment = new Deployment(1);
  deployment.servers[0]!.execute(["SET", "lock:a", "crashed", "PX", "10000"]);
  expect(await runThreeJobs(deployment)).toEqual(["done", "done", "done"]);
});

it("with default options, several jobs outlast the longest pause", async () => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock({}, (node) => ({
    ...node,
    async send(command, options: SendOptions) {
      const leftMs = 10_000 - deployment.clock.now;
      if (leftMs > 0 && options.serverCheck) throw markPaused(new Error("paused"), leftMs, 0);
      return node.send(command, options);
    },
  }));
  expect(await runThreeJobs(deployment, redlock)).toEqual(["done", "done", "done"]);
});
