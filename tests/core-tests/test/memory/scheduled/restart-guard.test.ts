import { type Redlock, type RedlockOptions, runScheduled, type UsingOptions } from "@redlatch/core";
import { describe, expect, it, vi } from "vitest";
import { createLock, Deployment, KINDS, type Kind } from "../deployment.ts";

const MAX_TTL_MS = 20_000;
const HOLD_MS = 600_000;
const HOUR_MS = 3_600_000;
const DUPLICATE = { ran: false, reason: "duplicate" };

async function createGuarded(nodes: number) {
  const deployment = new Deployment(nodes);
  const startProcess = (options?: RedlockOptions) =>
    deployment.redlock({ restartGuard: { maxTtlMs: MAX_TTL_MS }, ...options });
  await deployment.run(startProcess().trustNodes());
  const job = vi.fn();
  const start = (options: UsingOptions = {}, redlock = startProcess()) =>
    runScheduled(redlock, "job", "1", options, job);
  return { deployment, startProcess, job, start };
}

describe.each([1, 3])("on %d nodes", (nodes) => {
  it.each<[number, UsingOptions]>([
    [HOUR_MS, {}],
    [2 * HOUR_MS, { minHoldMs: 2 * HOUR_MS }],
    [5_000, { minHoldMs: 5_000 }],
  ])("with the restart guard, a run stays taken for %d ms with %o", async (holdMs, options) => {
    const { deployment, start } = await createGuarded(nodes);
    await deployment.run(start(options));
    await deployment.clock.advance(holdMs - 1_000);
    expect(await deployment.run(start(options))).toEqual(DUPLICATE);
    await deployment.clock.advance(2_000);
    expect(await deployment.run(start(options))).toMatchObject({ ran: true });
  });

  it("with the restart guard, a run stays taken for an hour if Redis misses its release", async () => {
    const { deployment, startProcess, start } = await createGuarded(nodes);
    const redlock = startProcess();
    redlock.on("acquired", () => {
      for (const server of deployment.servers) server.kill();
    });
    const failing = deployment.run(start({}, redlock));
    await expect(failing).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
    await deployment.run(redlock.close());
    for (const server of deployment.servers) server.restart({ persistence: "all" });
    await deployment.clock.advance(HOUR_MS - 120_000);
    expect(await deployment.run(start({ outageWaitMs: 2 * MAX_TTL_MS }))).toEqual(DUPLICATE);
  });

  it.each<UsingOptions>([{}, { minHoldMs: 2 * HOUR_MS }])(
    "with %o, a waiting machine gives up before servers that have lost the run end the guard's pause",
    async (options) => {
      const { deployment, job, start } = await createGuarded(nodes);
      await deployment.run(start(options));
      for (const server of deployment.servers) server.restart();
      await expect(deployment.run(start(options))).rejects.toMatchObject({ reason: "pause" });
      expect(job).toHaveBeenCalledOnce();
    },
  );

  it("a scheduled job loses its lock before the guard's pause ends, although its run is taken for an hour", async () => {
    const { deployment, startProcess } = await createGuarded(nodes);
    let isCutOff = false;
    const holder = deployment.redlock({ restartGuard: { maxTtlMs: MAX_TTL_MS } }, (node) => ({
      ...node,
      send: (...args) => (isCutOff ? new Promise(() => {}) : node.send(...args)),
    }));
    const running = runScheduled(holder, "job", "1", { onLost: "return" }, async (lease) => {
      isCutOff = true;
      for (const server of deployment.servers) server.restart();
      return startProcess().using("job", { waitMs: 2 * MAX_TTL_MS }, () => lease.isHeld());
    });
    expect(await deployment.run(running)).toEqual({ ran: true, value: false });
  });
});

it("with the restart guard, a try with a long minHoldMs waits behind other commands for half of maxTtlMs", async () => {
  const { deployment, job, start } = await createGuarded(1);
  let answeredAtMs = 0;
  let gapMs = 0;
  const busy = deployment.redlock({ restartGuard: { maxTtlMs: MAX_TTL_MS } }, (node) => ({
    ...node,
    async send(...args) {
      answeredAtMs = Math.max(answeredAtMs, deployment.clock.now) + gapMs;
      await deployment.sleep(answeredAtMs - deployment.clock.now);
      return node.send(...args);
    },
  }));
  await deployment.run(busy.using("loads the scripts", () => {}));
  gapMs = 100;
  for (let index = 0; index < 300; index++) busy.tryAcquire(`other:${index}`).catch(() => {});
  const startMs = deployment.clock.now;
  const failing = deployment.run(start({ outageWaitMs: 0 }, busy));
  await expect(failing).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect((deployment.clock.now - startMs) / (MAX_TTL_MS / 2)).toBeCloseTo(1, 0);
  expect(job).not.toHaveBeenCalled();
});

type StartProcess = (options?: RedlockOptions) => Redlock;

/** The ways to ask for a minimum hold. */
const HOLDS: Record<string, (kind: Kind, startProcess: StartProcess) => Promise<unknown>> = {
  "the Redlock": (kind, startProcess) =>
    createLock(kind, startProcess({ minHoldMs: HOLD_MS })).tryUsing(() => {}),
  "a call": (kind, startProcess) =>
    createLock(kind, startProcess()).tryUsing({ minHoldMs: HOLD_MS }, () => {}),
  async "a release"(kind, startProcess) {
    const lease = await createLock(kind, startProcess()).acquire();
    await lease.release({ minHoldMs: HOLD_MS });
  },
};

describe.each(KINDS)("for a %s", (kind) => {
  it.each(Object.entries(HOLDS))(
    "the minHoldMs of %s may exceed the restart guard",
    async (_, hold) => {
      const { deployment, startProcess } = await createGuarded(3);
      const rival = createLock(kind === "reader" ? "writer" : kind, startProcess());
      await deployment.run(hold(kind, startProcess));
      await deployment.clock.advance(HOLD_MS - 1_000);
      expect(await deployment.run(rival.tryUsing(() => {}))).toMatchObject({ ran: false });
      await deployment.clock.advance(2_000);
      expect(await deployment.run(rival.tryUsing(() => {}))).toMatchObject({ ran: true });
    },
  );

  it("a minHoldMs above the restart guard does not allow a longer lease", async () => {
    const { deployment, startProcess } = await createGuarded(3);
    const lock = createLock(kind, startProcess({ minHoldMs: HOLD_MS }));
    const message = "ttlMs must be at most restartGuard.maxTtlMs";
    await expect(lock.acquire({ ttlMs: HOLD_MS })).rejects.toThrow(message);
    const lease = await deployment.run(lock.acquire());
    await expect(lease.extend(HOLD_MS)).rejects.toThrow(message);
    await deployment.run(lease.extend());
    expect(lease.remainingMs()).toBeLessThan(MAX_TTL_MS);
  });
});
