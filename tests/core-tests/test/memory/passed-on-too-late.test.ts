import { expect, it } from "vitest";
import { createSetup, heard } from "./test-setup.ts";

it("acquire gets a lease that lasts, even if the process was busy while the previous lease was passed on", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 500 });
  const first = await setup.run(redlock.acquire("a"));
  const waiting = redlock.acquire("a");
  await setup.clock.settle();
  first.release();
  setup.clock.freeze(600);
  const second = await setup.run(waiting);
  expect(second.isHeld()).toBe(true);
  expect(second.remainingMs()).toBeGreaterThan(400);
  await setup.release(second);
});

it("acquire asks the nodes if the lease that was passed on has expired", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 500 });
  const first = await setup.run(redlock.acquire("a"));
  const order: string[] = [];
  const work = (name: string) => redlock.using("a", () => void order.push(name));
  const waiting = [work("second"), work("third")];
  await setup.clock.settle();
  const attempts = heard(redlock, "attempt");
  first.release();
  setup.clock.freeze(600);
  await setup.run(Promise.all(waiting));
  expect(order).toEqual(["second", "third"]);
  // They do not compete with each other.
  expect(attempts.map(({ verdict }) => verdict)).not.toContain("lost");
});
