import { forget, once } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";

it("forget waits for running work, and then forgets its value", async () => {
  const deployment = new Deployment(1);
  const ask = (work: () => unknown) => once(deployment.redlock(), "a", { keepMs: 60_000 }, work);
  const running = ask(() => deployment.sleep(3_000).then(() => "old"));
  await deployment.clock.advance(100);
  await deployment.run(forget(deployment.redlock(), "a"));
  expect(deployment.clock.now).toBeGreaterThan(3_000);
  expect(await running).toEqual({ value: "old", ran: true });
  expect(await deployment.run(ask(() => "new"))).toEqual({ value: "new", ran: true });
});

it("forget times out on a key that processes closer to the server refill all the time, although each run is short", async () => {
  const deployment = new Deployment(1);
  let isRefilling = true;
  async function refill(): Promise<void> {
    const redlock = deployment.redlock({}, (node) => deployment.subscribing(node));
    while (isRefilling) {
      await once(redlock, "a", { keepMs: 60_000 }, () => deployment.sleep(500));
      await forget(redlock, "a");
    }
  }
  const refilling = Promise.all([refill(), refill()]);
  const distant = deployment.redlock({}, (node) => ({
    ...deployment.subscribing(node),
    send: (...args) => deployment.sleep(20).then(() => node.send(...args)),
  }));
  const outcome = await deployment.run(forget(distant, "a").catch((error) => error));
  isRefilling = false;
  await deployment.run(refilling);
  expect(outcome).toMatchObject({ code: "RESOURCE_HELD" });
});
