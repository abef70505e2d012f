import { Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../../deployment.ts";

it.each([0, 1])(
  "a permit survives a failed node although another one granted a different permit (%i)",
  async (stray) => {
    const deployment = new Deployment(3);
    deployment.servers[2]!.execute(["SET", `lock:{a}#${stray}`, "stray", "PX", "500"]);
    const lease = await deployment.run(new Semaphore(deployment.redlock(), "a", 2).acquire());
    await deployment.clock.advance(1_000);
    deployment.servers[0]!.kill();
    await deployment.clock.advance(20_000);
    expect(lease.isHeld()).toBe(true);
  },
);

it("a long extension that fails does not delay the automatic ones", async () => {
  const deployment = new Deployment(1);
  const { clock } = deployment;
  const redlock = deployment.redlock({}, (node) => ({
    ...node,
    send: (...args) =>
      clock.now > 3_000 && clock.now < 3_600
        ? Promise.reject(new Error("down"))
        : node.send(...args),
  }));
  const lease = await deployment.run(redlock.acquire("a"));
  await clock.advance(3_000);
  await expect(deployment.run(lease.extend(120_000))).rejects.toThrow("down");
  await clock.advance(20_000);
  expect(lease.isHeld()).toBe(true);
});

it.each([false, true])(
  "the next task takes over keys only if no extension is in flight: %s",
  async (extend) => {
    const deployment = new Deployment(3, 10);
    const redlock = deployment.redlock();
    const first = await deployment.run(redlock.acquire("a"));
    const next = redlock.acquire("a");
    if (extend) first.extend().catch(() => {});
    await deployment.clock.advance(3);
    first.release();
    expect((await deployment.run(next)).token === first.token).toBe(!extend);
  },
);
