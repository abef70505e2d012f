import {
  extendByOwner,
  type Redlock,
  releaseByOwner,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

it("the recipe for workflow engines locks during its step, although the promise of the step stays pending", async () => {
  const { reindex } = await runBlock<{
    reindex(redlock: Redlock, step: object, build: () => Promise<unknown>): Promise<unknown>;
  }>("docs/guides/recipes.md", "workflow.ts");
  const deployment = new Deployment(1);
  const observer = deployment.redlock();
  const inspect = vi.fn(async () => (await observer.inspect("search-index")).verdict);
  const step = { run: (_name: string, work: () => unknown) => new Promise(() => work()) };

  reindex(deployment.redlock(), step, inspect);
  await deployment.clock.advance(1_000);
  expect(inspect).toHaveResolvedWith("held");
  expect(await deployment.run(inspect())).toBe("free");
});

it("each step of a workflow that holds a lock by owner can be repeated, also after the next run has begun", async () => {
  const deployment = new Deployment(3);
  // Locks by owner need tokens of one length.
  const redlock = deployment.redlock({ random: undefined });
  const createSteps = (owner: string) => {
    const options = { owner, ttlMs: 60_000 };
    return {
      first: () => deployment.run(tryAcquireOrExtendByOwner(redlock, "a", options)),
      further: () => deployment.run(extendByOwner(redlock, "a", options)),
      last: () => deployment.run(releaseByOwner(redlock, "a", options)),
    };
  };
  const [run, next] = [createSteps("run-1"), createSteps("run-2")];

  for (const step of [run.first, run.first, run.further, run.further]) {
    expect([await step(), await next.first()]).toEqual([true, false]);
    await deployment.clock.advance(50_000);
  }
  expect([await run.last(), await next.first()]).toEqual(["released", true]);
  expect([await run.last(), await run.further()]).toEqual(["expired", false]);
  expect(await next.further()).toBe(true);
});
