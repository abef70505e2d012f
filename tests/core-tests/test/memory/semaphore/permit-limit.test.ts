import { type RedisNode, Semaphore } from "@redlatch/core";
import { collectGarbageUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";
import { watched } from "../watched.ts";

const times = <Value>(count: number, create: (index: number) => Value) =>
  Array.from({ length: count }, (_, index) => create(index));

/** A semaphore of a process whose commands are counted. */
function start(permits: number, deployment = new Deployment(3)) {
  const counter = { commands: 0 };
  const count = (node: RedisNode): RedisNode => ({
    ...node,
    send(command, options) {
      counter.commands++;
      return node.send(command, options);
    },
  });
  const redlock = deployment.redlock({ waitMs: 60_000, ttlMs: 60_000 }, count);
  return { deployment, counter, redlock, semaphore: new Semaphore(redlock, "s", permits) };
}

it("a backlog follows each limit, and keeps its order", async () => {
  const { deployment, semaphore } = start(10, new Deployment(1));
  const order: number[] = [];
  let [running, most] = [0, 0];
  const jobs = times(120, (job) =>
    semaphore.using(async () => {
      order.push(job);
      most = Math.max(most, ++running);
      expect(running).toBeLessThanOrEqual(semaphore.permits);
      await deployment.sleep(deployment.vary(100));
      running--;
    }),
  );
  const seen = [];
  for (const permits of [10, 2, 0, 1, 8]) {
    semaphore.setPermits(permits);
    await deployment.clock.advance(160);
    most = running;
    await deployment.clock.advance(200);
    seen.push(most);
  }
  await deployment.run(Promise.all(jobs));
  expect(seen).toEqual([10, 2, 0, 1, 8]);
  // Jobs that compete at the same time may swap places.
  expect(Math.max(...order.map((job, position) => Math.abs(job - position)))).toBeLessThan(3);
});

describe("after the limit has fallen", () => {
  /** One lease is left, and its permit is above the limit of 2. */
  async function lowerLimit() {
    const started = start(4);
    const { deployment, semaphore } = started;
    const leases = await deployment.run(Promise.all(times(4, () => semaphore.acquire())));
    const lease = leases.find(({ resources }) => resources[0] === "{s}#3")!;
    semaphore.setPermits(2);
    for (const other of leases) if (other !== lease) await deployment.run(other.release());
    return { ...started, lease };
  }

  it.each([
    ["tryAcquire", (semaphore: Semaphore) => semaphore.tryAcquire()],
    ["waitMs: 0", (semaphore: Semaphore) => semaphore.acquire({ waitMs: 0 }).catch(() => null)],
    ["waitMs: 50", (semaphore: Semaphore) => semaphore.acquire({ waitMs: 50 }).catch(() => null)],
  ])("a holder above it counts against a burst of calls with %s", async (_, call) => {
    const { deployment, semaphore, lease } = await lowerLimit();
    const leases = await deployment.run(Promise.all(times(3, () => call(semaphore))));
    expect(leases.filter(Boolean)).toHaveLength(1);
    expect(lease.isHeld()).toBe(true);
    await deployment.clock.advance(10);
    const { permits } = await deployment.run(semaphore.inspect());
    expect(permits.filter(({ verdict }) => verdict === "free")).toHaveLength(2);
  });

  it("the next task does not reuse a permit above it", async () => {
    const { deployment, semaphore, lease } = await lowerLimit();
    await deployment.run(semaphore.acquire());
    const next = semaphore.acquire();
    await deployment.run(lease.release());
    expect((await deployment.run(next)).resources[0]).toMatch(/#[01]$/);
  });

  it("inspect and forceRelease cover the largest limit", async () => {
    const { deployment, semaphore } = await lowerLimit();
    const { free, permits } = await deployment.run(semaphore.inspect());
    expect([free, permits.length]).toEqual([1, 4]);
    expect(await deployment.run(semaphore.forceRelease())).toBe("released");
    expect((await deployment.run(semaphore.inspect())).free).toBe(2);
  });

  it("an attempt that was under way gives its permit back, and waits", async () => {
    const { deployment, semaphore } = start(2);
    const call = watched(deployment.clock, semaphore.acquire());
    semaphore.setPermits(0);
    await deployment.clock.advance(100);
    expect(call.state).toBe("pending");
    const { permits } = await deployment.run(semaphore.inspect());
    expect(permits.map(({ verdict }) => verdict)).toEqual(["free", "free"]);
    semaphore.setPermits(1);
    await deployment.clock.advance(5);
    expect(call.state).toBe("resolved");
  });
});

describe("a call that waits for other processes", () => {
  it("gets a new permit at once", async () => {
    const { deployment, semaphore } = start(2);
    await deployment.run(start(2, deployment).semaphore.acquire({ weight: 2 }));
    const call = watched(deployment.clock, semaphore.acquire());
    await deployment.clock.advance(3_000);
    semaphore.setPermits(3);
    await deployment.clock.advance(5);
    expect(call.state).toBe("resolved");
  });

  it("moves to the line of the new limit", async () => {
    const { deployment, semaphore } = start(3);
    const [ofThree, ofTwo] = [3, 2].map((permits) => start(permits, deployment).semaphore);
    const lease = await deployment.run(ofThree!.acquire({ weight: 3 }));
    const call = semaphore.acquire();
    await deployment.clock.advance(100);
    semaphore.setPermits(2);
    await deployment.clock.advance(20);
    const inspections = await deployment.run(Promise.all([ofThree!.inspect(), ofTwo!.inspect()]));
    expect(inspections.map(({ waiters }) => waiters)).toEqual([0, 1]);
    await deployment.run(Promise.all([lease.release(), call]));
  });
});

describe("when all processes change their limits", () => {
  /** One process holds all permits, and the others wait in the line, in their order. */
  async function lineUp(permits: number, waiters: number) {
    const deployment = new Deployment(1);
    const open = () => {
      const redlock = deployment.redlock({}, (node) => deployment.subscribing(node));
      return new Semaphore(redlock, "s", permits);
    };
    const [holder, ...others] = times(waiters + 1, open);
    const leases = await deployment.run(Promise.all(times(permits, () => holder!.acquire())));
    const order: number[] = [];
    const calls = others.map(async (semaphore, place) => {
      await deployment.sleep(10 * place);
      await semaphore.using(() => deployment.sleep(50 * order.push(place)));
    });
    await deployment.clock.advance(500);
    for (const semaphore of [holder!, ...others].reverse()) {
      semaphore.setPermits(permits - 1);
      await deployment.clock.advance(10);
    }
    await deployment.clock.advance(1_500);
    await deployment.run(Promise.all(leases.map((lease) => lease.release())));
    return { deployment, order, calls };
  }

  it("their waiters keep their order", async () => {
    const { deployment, order, calls } = await lineUp(2, 4);
    await deployment.run(Promise.all(calls));
    expect(order).toEqual([0, 1, 2, 3]);
  });

  it("the releases of earlier holders call the waiters in the new line", async () => {
    const { deployment, order } = await lineUp(4, 3);
    await deployment.clock.advance(10);
    expect(order).toHaveLength(3);
  });
});

it("calls end in time although the limit changes during each of their attempts", async () => {
  const { deployment, semaphore } = start(20, new Deployment(1, 30));
  await deployment.run(start(21, deployment).semaphore.acquire({ weight: 21 }));
  const calls = [semaphore.acquire({ waitMs: 200 }), semaphore.tryAcquire()];
  const seen = calls.map((call) => watched(deployment.clock, call));
  for (let step = 1; step < 60; step++) {
    semaphore.setPermits(20 + (step % 2));
    await deployment.clock.advance(20);
  }
  expect(seen.map(({ state }) => state)).toEqual(["rejected", "resolved"]);
});

describe("a call that is heavier than the limit", () => {
  it("sends nothing, blocks nobody, and goes on when the limit rises", async () => {
    const { deployment, semaphore, counter } = start(2);
    const heavy = semaphore.acquire({ weight: 3 });
    await deployment.clock.advance(5_000);
    expect(counter.commands).toBe(0);
    await deployment.run(semaphore.using({ waitMs: 0 }, () => {}));
    semaphore.setPermits(3);
    expect((await deployment.run(heavy)).resources).toHaveLength(3);
  });

  it.each([0, 1, 2, 3, 4, 5])(
    "asks for no permit of a limit that falls %i microtasks after its turn has come",
    async (microtasks) => {
      const { deployment, semaphore, redlock } = start(1);
      const verdicts: string[] = [];
      redlock.on("attempt", ({ verdict }) => verdicts.push(verdict));
      semaphore.setPermits(0);
      const call = watched(deployment.clock, semaphore.acquire());
      semaphore.setPermits(1);
      for (let count = 0; count < microtasks; count++) await null;
      semaphore.setPermits(0);
      await deployment.clock.advance(100);
      // An attempt that was sent in time wins, and gives its permit back.
      expect(verdicts).not.toContain("lost");
      expect(call.state).toBe("pending");
    },
  );

  it("says why it has failed, and can be aborted", async () => {
    const { deployment, semaphore, redlock, counter } = start(2);
    await expect(deployment.run(semaphore.acquire({ weight: 3, waitMs: 50 }))).rejects.toThrow(
      '"s" is limited to 2 permits, and the call needs 3: raise the limit or lower the weight',
    );
    semaphore.setPermits(0);
    await expect(deployment.run(semaphore.acquire({ waitMs: 0 }))).rejects.toMatchObject({
      code: "RESOURCE_HELD",
      message: '"s" is limited to 0 permits: it admits nobody until setPermits raises the limit',
    });
    expect(await semaphore.tryAcquire()).toBeNull();
    const call = semaphore.acquire({ waitMs: Infinity }).catch((error) => error.code);
    await deployment.run(redlock.close());
    expect(await call).toBe("CLOSED");
    expect([counter.commands, deployment.clock.pendingTimers]).toEqual([0, 0]);
  });
});

it("another object with the same name keeps its limit", async () => {
  const { deployment, semaphore, redlock } = start(1);
  const lease = await deployment.run(semaphore.acquire());
  const own = watched(deployment.clock, semaphore.acquire());
  const other = new Semaphore(redlock, "s", 1).acquire();
  semaphore.setPermits(0);
  await deployment.run(Promise.all([lease.release(), other]));
  expect(own.state).toBe("pending");
});

it("a listener may change the limit just as a call begins to pause", async () => {
  const { deployment, semaphore, redlock } = start(1);
  await deployment.run(start(1, deployment).semaphore.acquire());
  redlock.on("waiting", () => semaphore.setPermits(2));
  const startMs = deployment.clock.now;
  await deployment.run(semaphore.acquire());
  expect(deployment.clock.now - startMs).toBeLessThan(10);
});

it("refuses wrong limits, and the constructor refuses 0", () => {
  const { semaphore, redlock } = start(2);
  for (const permits of [-1, 0.5, 1_001, "3"])
    expect(() => semaphore.setPermits(permits as number)).toThrow("an integer from 0 to 1,000");
  expect(semaphore.permits).toBe(2);
  expect(() => new Semaphore(redlock, "s", 0)).toThrow("an integer from 1 to 1,000");
});

it("a semaphore does not remember the calls that have ended", async () => {
  const { deployment, semaphore } = start(2);
  const signals: WeakRef<AbortSignal>[] = [];
  for (let count = 0; count < 20; count++) {
    const { signal } = new AbortController();
    signals.push(new WeakRef(signal));
    await deployment.run(semaphore.using({ signal }, () => {}));
  }
  const countKept = () => signals.filter((signal) => signal.deref()).length;
  await collectGarbageUntil("fewer than 5 signals are kept", () => countKept() < 5);
  await deployment.run(semaphore.using(() => {}));
});
