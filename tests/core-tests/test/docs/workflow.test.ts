import type { Redlock } from "@redlatch/core";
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
