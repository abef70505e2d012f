import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

const { isTemporary } = await runBlock<{ isTemporary(error: unknown): boolean }>(
  "docs/start/errors.md",
  "is-temporary.ts",
);

it.each<[string, (world: Deployment) => unknown]>([
  ["a holder", (world) => world.servers[0]!.execute(["SET", "lock:ledger", "another process"])],
  ["an outage", (world) => world.roundTripsMs.fill(60_000)],
])("after %s, isTemporary repeats a job only if its work has not begun", async (_, obstruct) => {
  const world = new Deployment(1);
  const redlock = world.redlock({ waitMs: 100 });
  const book = () => redlock.using("ledger", () => {});
  const debit = redlock.using("wallet", () => {
    obstruct(world);
    return book();
  });
  expect(await world.run(debit.catch(isTemporary))).toBe(false);
  expect(await world.run(book().catch(isTemporary))).toBe(true);
});
