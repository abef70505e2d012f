import { expect, it } from "vitest";
import { SparePools } from "../src/servers/spare-pools.ts";

function createPools() {
  const spares = new SparePools<number>();
  const started: string[] = [];
  const take = (kind: string) => spares.take(kind, async () => started.push(kind));
  return { started, take };
}

it("a kind of pool that is asked for once gets no spares", async () => {
  const { started, take } = createPools();
  await take("a");
  await take("b");
  expect(started).toEqual(["a", "b"]);
});

it("later tests get the oldest spare, and never the pool of another test", async () => {
  const { started, take } = createPools();
  expect([await take("a"), await take("a"), await take("a")]).toEqual([1, 2, 3]);
  expect(started).toHaveLength(7);
  const concurrent = await Promise.all(Array.from({ length: 10 }, () => take("a")));
  expect(new Set([1, 2, 3, ...concurrent]).size).toBe(13);
});
