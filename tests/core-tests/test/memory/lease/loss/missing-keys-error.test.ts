import { CounterElection, type Lease, type Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../../deployment.ts";

const ADVICE = /evicted .* restarted, failed over or been flushed.* "redlatch doctor"/;

const WAYS_TO_NOTICE = {
  "an extension": (lease) => lease.extend(),
  "the release": (lease) => lease.release().then(() => lease.assertHeld()),
  restore: (lease, redlock) => redlock.restore(lease.handOver()),
} satisfies Record<string, (lease: Lease, redlock: Redlock) => Promise<unknown>>;

it.each(Object.entries(WAYS_TO_NOTICE))(
  "if %s finds that the keys are gone before the deadline, the error names the usual causes and doctor",
  async (_, notice) => {
    const deployment = new Deployment(1);
    const redlock = deployment.redlock();
    const lease = await deployment.run(redlock.acquire("a"));
    deployment.servers[0]?.flush();
    await expect(deployment.run<unknown>(notice(lease, redlock))).rejects.toThrow(ADVICE);
  },
);

it("the leader of a counter election learns the usual causes if its key is gone during its term", async () => {
  const { clock, servers } = new Deployment(1);
  const node = servers[0]!;
  let reason: unknown;
  const running = new CounterElection(node, "a", { clock }).run(
    async ({ signal }) => {
      node.flush();
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      reason = signal.reason;
    },
    { once: true },
  );
  await expect(clock.runUntil(running, 120_000)).rejects.toThrow(ADVICE);
  expect(String(reason)).toMatch(ADVICE);
});

it("the error of a handle that has expired does not blame the servers", async () => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock({ ttlMs: 1_000 });
  const handle = (await deployment.run(redlock.acquire("a"))).handOver();
  await deployment.clock.advance(1_100);
  await expect(deployment.run(redlock.restore(handle))).rejects.toThrow(/of the nodes$/);
});

it("the error of an extension whose answer is read after the deadline does not blame the servers", async () => {
  const deployment = new Deployment(1);
  const lease = await deployment.run(deployment.redlock({ ttlMs: 1_000 }).acquire("a"));
  const extension = lease.extend();
  deployment.clock.suspend(2_000);
  await expect(deployment.run(extension)).rejects.toThrow(/another client$/);
});

it("the error of a handle that is restored a second time says that it may have been restored before", async () => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock();
  const handle = (await deployment.run(redlock.acquire("a"))).handOver();
  await deployment.run((await deployment.run(redlock.restore(handle))).release());
  await expect(deployment.run(redlock.restore(handle))).rejects.toThrow("restored before");
});
