import { expect, it } from "vitest";
import { only, refused } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const isOutOfMemory = (setup: TestSetup, is: boolean): void => {
  const refuse = only("acquire", () => Promise.reject(new Error("OOM command not allowed")));
  for (const node of setup.nodes) node.fault = is ? refuse : undefined;
};

it("a node that refuses only to set keys is reported as failed once, not with every attempt", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const [failed, recovered] = [heard(redlock, "nodeFailed"), heard(redlock, "nodeRecovered")];
  const other = await setup.run(redlock.acquire("b"));
  isOutOfMemory(setup, true);
  await setup.failure(redlock.acquire("a", { waitMs: 10_000 }));
  expect(failed).toHaveLength(3);
  expect(recovered).toEqual([]);
  isOutOfMemory(setup, false);
  await setup.release(await setup.run(redlock.acquire("a")));
  await setup.clock.settle();
  expect(recovered).toHaveLength(3);
  expect(failed).toHaveLength(3);
  await setup.release(other);
});

it("a node that refuses only to set keys has recovered when it has refused nothing for a minute", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const recovered = heard(redlock, "nodeRecovered");
  const lease = await setup.run(redlock.acquire("b"));
  isOutOfMemory(setup, true);
  await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  isOutOfMemory(setup, false);
  await setup.clock.advance(59_000);
  expect(recovered).toEqual([]);
  await setup.clock.advance(6_000);
  expect(recovered).toHaveLength(3);
  await setup.release(lease);
});

it("a node that refuses only to set keys has not recovered when it answers again after a connection error", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const recovered = heard(redlock, "nodeRecovered");
  const lease = await setup.run(redlock.acquire("b"));
  isOutOfMemory(setup, true);
  await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  setup.node(0).fault = refused;
  await setup.run(lease.extend());
  isOutOfMemory(setup, true);
  await setup.clock.advance(1_000);
  await setup.run(lease.extend());
  await setup.release(lease);
  expect(recovered).toEqual([]);
});
