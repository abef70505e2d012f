import {
  isRedlockError,
  type Lease,
  type LeaseHandle,
  type Redlock,
  Semaphore,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { only, slowReply } from "../recording-node.ts";
import { createClients, pause } from "../telling-nodes.ts";
import { createSetup, heard } from "../test-setup.ts";

/** One semaphore for each process. */
function createSemaphores(clients: number, permits: number) {
  const { setup, redlocks } = createClients(clients);
  const semaphores = redlocks.map((redlock) => new Semaphore(redlock, "api", permits));
  return { setup, redlocks, semaphores: semaphores as [Semaphore, Semaphore, ...Semaphore[]] };
}

it("a semaphore has as many holders as permits, on all processes together", async () => {
  const { setup, semaphores } = createSemaphores(3, 2);
  const leases = await setup.run(Promise.all(semaphores.map((client) => client.tryAcquire())));
  const held = leases.filter((lease): lease is Lease => lease !== null);
  expect(held.map(({ resources: [permit] }) => permit).sort()).toEqual(["{api}#0", "{api}#1"]);
  for (const lease of held) expect(await setup.release(lease)).toBe("released");
});

it("a call that finds no free permit rejects after waitMs, and names the semaphore", async () => {
  const { setup, semaphores } = createSemaphores(2, 1);
  const lease = await setup.run(semaphores[0].acquire());
  const error = await setup.failure(semaphores[1].acquire({ waitMs: 300 }));
  expect(isRedlockError(error, "RESOURCE_HELD") && error.resources).toEqual(["api"]);
  expect(await setup.run(semaphores[1].tryUsing(() => 1))).toMatchObject({ ran: false });
  await setup.release(lease);
  expect(await setup.run(semaphores[1].tryUsing(() => 1))).toEqual({ ran: true, value: 1 });
});

it("a task that waits in vain for other tasks of its process is told that its own Redlock has the permits", async () => {
  const { setup, semaphores } = createSemaphores(1, 2);
  const leases = [
    await setup.run(semaphores[0].acquire()),
    await setup.run(semaphores[0].acquire()),
  ];
  const error = await setup.failure(semaphores[0].acquire({ waitMs: 100 }));
  expect(isRedlockError(error, "RESOURCE_HELD") && error.message).toMatch(/^"api" is held/);
  expect(String(error)).toContain("another call of this Redlock");
  for (const lease of leases) await setup.release(lease);
});

it("a waiting process gets a permit as soon as one is released", async () => {
  const { setup, semaphores } = createSemaphores(3, 2);
  const [one, two, three] = semaphores as [Semaphore, Semaphore, Semaphore];
  const leases = [await setup.run(one.acquire()), await setup.run(two.acquire())] as const;
  const waiter = setup.watch(three.acquire({ retryDelayMs: 5_000 }));
  await setup.clock.advance(10);
  expect(waiter.state).toBe("pending");
  await setup.release(leases[1]);
  await setup.clock.advance(1);
  expect(waiter.state).toBe("resolved");
  await setup.release(leases[0]);
  await setup.release(waiter.value);
});

it("one process runs as many tasks at once as there are permits, first in, first out", async () => {
  const { setup, semaphores } = createSemaphores(1, 3);
  const order: number[] = [];
  let running = 0;
  const tasks = Array.from({ length: 10 }, (_, index) =>
    semaphores[0].using(async () => {
      order.push(index);
      expect(++running).toBeLessThanOrEqual(3);
      await pause(setup, 10);
      running--;
    }),
  );
  await setup.run(Promise.all(tasks));
  expect(order).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  expect(setup.clock.now).toBeLessThan(45);
});

it("semaphores of one name on one Redlock share their queue", async () => {
  const { setup, redlocks } = createClients(1);
  const order: number[] = [];
  const tasks = Array.from({ length: 6 }, (_, index) =>
    new Semaphore(redlocks[0], "api", 1).using(async () => {
      order.push(index);
      await pause(setup, 10);
    }),
  );
  await setup.run(Promise.all(tasks));
  expect(order).toEqual([0, 1, 2, 3, 4, 5]);
});

it("a permit that is not extended can be acquired again after its ttl", async () => {
  const { setup, semaphores } = createSemaphores(2, 1);
  const lost = await setup.run(semaphores[0].acquire({ ttlMs: 200 }));
  const next = await setup.run(semaphores[1].acquire());
  expect(setup.clock.now).toBeGreaterThanOrEqual(200);
  expect(setup.clock.now).toBeLessThan(250);
  expect(lost.isHeld()).toBe(false);
  await setup.release(next);
});

it("a waiting process gets the permit of a crashed one when it expires, although others are held for longer", async () => {
  const { setup, redlocks } = createClients(2);
  const semaphores = redlocks.map((redlock) => new Semaphore(redlock, "api", 3));
  const held = [
    await setup.run(semaphores[0]!.acquire({ ttlMs: 30_000 })),
    await setup.run(semaphores[0]!.acquire({ ttlMs: 30_000 })),
  ];
  const [crashed] = [0, 1, 2].filter((permit) =>
    held.every(({ resources }) => resources[0] !== `{api}#${permit}`),
  );
  setup.occupy([0, 1, 2], 3_333, "other", `lock:{api}#${crashed}`);
  const startMs = setup.clock.now;
  const next = await setup.run(semaphores[1]!.acquire());
  expect(setup.clock.now - startMs).toBeGreaterThanOrEqual(3_333);
  expect(setup.clock.now - startMs).toBeLessThan(3_343);
  for (const lease of [...held, next]) await setup.release(lease);
});

it("clients with different numbers of permits have at most as many holders as the largest", async () => {
  const { setup, redlocks } = createClients(6);
  const leases = await setup.run(
    Promise.all(
      redlocks.map((redlock, index) => new Semaphore(redlock, "api", 1 + (index % 3)).tryAcquire()),
    ),
  );
  const held = leases.filter((lease): lease is Lease => lease !== null);
  expect(held.length).toBeGreaterThan(0);
  expect(held.length).toBeLessThanOrEqual(3);
  for (const lease of held) await setup.release(lease);
});

it("semaphores of one process with different numbers of permits do not keep each other out", async () => {
  const { setup, redlocks } = createClients(1);
  const leases = [
    await setup.run(new Semaphore(redlocks[0], "api", 1).acquire()),
    await setup.run(new Semaphore(redlocks[0], "api", 2).acquire()),
  ];
  expect(await setup.run(new Semaphore(redlocks[0], "api", 2).tryAcquire())).toBeNull();
  for (const lease of leases) await setup.release(lease);
});

it("tryAcquire gets a permit that only its own semaphore has, although others of its process have none free", async () => {
  const { setup, redlocks } = createClients(1);
  const first = await setup.run(new Semaphore(redlocks[0], "api", 1).acquire());
  const second = await setup.run(new Semaphore(redlocks[0], "api", 2).tryAcquire());
  await setup.release(first);
  await setup.release(second);
});

it("calls do not wait for earlier ones of a semaphore with fewer permits while others are free", async () => {
  const { setup, redlocks } = createClients(2);
  const first = await setup.run(new Semaphore(redlocks[1] as Redlock, "api", 1).acquire());
  const waiting = setup.watch(new Semaphore(redlocks[0], "api", 1).acquire());
  await setup.clock.advance(10);
  const second = setup.watch(new Semaphore(redlocks[0], "api", 2).acquire());
  await setup.clock.advance(10);
  expect(second.state).toBe("resolved");
  expect(waiting.state).toBe("pending");
  await setup.release(first);
  await setup.clock.advance(10);
  expect(waiting.state).toBe("resolved");
  for (const lease of [waiting.value, second.value]) await setup.release(lease);
});

it("a semaphore has no more holders than permits although another one of its process has more", async () => {
  const { setup, redlocks } = createClients(1);
  const large = Array.from({ length: 5 }, () =>
    new Semaphore(redlocks[0], "api", 3).using(() => pause(setup, 10)),
  );
  let running = 0;
  const small = Array.from({ length: 5 }, () =>
    new Semaphore(redlocks[0], "api", 1).using(async () => {
      expect(++running).toBe(1);
      await pause(setup, 10);
      running--;
    }),
  );
  await setup.run(Promise.all([...large, ...small]));
});

it("a lock of the semaphore's name is another lock", async () => {
  const { setup, redlocks, semaphores } = createSemaphores(1, 1);
  const permit = await setup.run(semaphores[0].acquire());
  const lock = await setup.run(redlocks[0].tryAcquire("api"));
  expect(lock?.isHeld()).toBe(true);
  await setup.release(lock);
  await setup.release(permit);
});

it("each permit has fencing tokens that grow", async () => {
  const setup = createSetup(3);
  const semaphore = new Semaphore(setup.redlock({ fencing: true }), "api", 2);
  const last = new Map<string, number>();
  for (let turn = 0; turn < 6; turn++) {
    const leases = [await setup.run(semaphore.acquire()), await setup.run(semaphore.acquire())];
    for (const { resources, fencingToken = 0 } of leases) {
      const [permit] = resources as [string];
      expect(fencingToken).toBeGreaterThan(last.get(permit) ?? 0);
      last.set(permit, fencingToken);
    }
    for (const lease of leases) await setup.release(lease);
  }
  expect(last.size).toBe(2);
});

it.each([false, true])(
  "with the restart guard, a node that has lost its data grants no permit (fencing: %s)",
  async (fencing) => {
    const setup = createSetup(3);
    const redlock = setup.redlock({ fencing, restartGuard: { maxTtlMs: 10_000 } });
    await setup.run(redlock.trustNodes());
    const semaphore = new Semaphore(redlock, "api", 1);
    const lease = await setup.run(semaphore.acquire());
    expect(lease.votes.map(({ outcome }) => outcome)).toEqual(["granted", "granted", "granted"]);
    for (const { memory } of setup.nodes.slice(1)) memory.flush();
    const other = new Semaphore(setup.redlock({ restartGuard: { maxTtlMs: 10_000 } }), "api", 1);
    const error = await setup.failure(other.acquire({ waitMs: 0 }));
    expect(isRedlockError(error, "QUORUM_UNREACHABLE")).toBe(true);
    await setup.release(lease);
  },
);

it("a permit is extended, handed over and restored like any lock", async () => {
  const { setup, semaphores } = createSemaphores(2, 2);
  const lease = await setup.run(semaphores[0].acquire({ ttlMs: 1_000 }));
  await setup.run(lease.extend(5_000));
  expect(lease.remainingMs()).toBeGreaterThan(4_000);
  const handle = JSON.parse(JSON.stringify(lease.handOver()));
  const restored = await setup.run(setup.redlock().restore(handle));
  expect(restored.resources).toEqual(lease.resources);
  expect(await setup.release(restored)).toBe("released");
});

it("a permit that a listener of `waiting` hands over does not keep the waiting call asleep", async () => {
  const { setup, redlocks, semaphores } = createSemaphores(2, 1);
  const lease = await setup.run(semaphores[0].acquire());
  const handles: LeaseHandle[] = [];
  const end = redlocks[0].on("waiting", () => {
    handles.push(lease.handOver());
    end();
  });
  const waiting = setup.watch(semaphores[0].acquire());
  await setup.clock.advance(10);
  await setup.release(await setup.run(setup.redlock().restore(handles[0] as LeaseHandle)));
  await setup.clock.advance(2_000);
  expect(waiting.state).toBe("resolved");
  await setup.release(waiting.value);
});

it("a node whose answer comes after a hand-over gets no key that the other process has released", async () => {
  const { setup, semaphores } = createSemaphores(1, 2);
  // So this node grants another permit than the others.
  setup.occupy([2], 40, "other", "lock:{api}#1");
  setup.node(2).fault = only("acquire", slowReply(setup.clock, 1_000));
  const lease = await setup.run(semaphores[0].acquire());
  await setup.release(await setup.run(setup.redlock().restore(lease.handOver())));
  await setup.clock.advance(1_000);
  expect(setup.keys()).toEqual([]);
});

it("inspect names the holder of each permit, and forceRelease frees all", async () => {
  const { setup, semaphores } = createSemaphores(2, 3);
  const lease = await setup.run(semaphores[0].acquire({ owner: "worker 7" }));
  const { free, permits } = await setup.run(semaphores[1].inspect());
  expect(free).toBe(2);
  const held = permits.filter(({ verdict }) => verdict === "held");
  expect(held.map(({ resource, holder }) => [resource, holder?.owner])).toEqual([
    [lease.resources[0], "worker 7"],
  ]);
  expect(await setup.run(semaphores[0].forceRelease())).toBe("released");
  expect(lease.signal.aborted).toBe(true);
  expect((await setup.run(semaphores[1].inspect())).free).toBe(3);
  expect(await setup.run(semaphores[0].forceRelease())).toBe("expired");
});

it("close ends the waits and aborts the leases of a semaphore", async () => {
  const { setup, redlocks, semaphores } = createSemaphores(2, 1);
  const work = setup.watch(
    semaphores[0].using(
      ({ signal }) => new Promise((resolve) => signal.addEventListener("abort", resolve)),
    ),
  );
  await setup.clock.advance(5);
  const waiting = setup.watch(semaphores[0].acquire());
  await setup.run(redlocks[0].close());
  expect(isRedlockError(waiting.error, "CLOSED")).toBe(true);
  expect(isRedlockError(work.error, "CLOSED")).toBe(true);
  await setup.release(await setup.run(semaphores[1].tryAcquire()));
});

it("an aborted call leaves no permit behind", async () => {
  const { setup, semaphores } = createSemaphores(1, 3);
  const controller = new AbortController();
  const call = setup.watch(semaphores[0].acquire({ signal: controller.signal }));
  controller.abort("no longer wanted");
  await setup.clock.advance(5);
  expect(call.error).toBe("no longer wanted");
  expect(setup.keys()).toEqual([]);
});

it("events name the semaphore", async () => {
  const { setup, redlocks, semaphores } = createSemaphores(1, 3);
  const acquired = heard(redlocks[0], "acquired");
  const released = heard(redlocks[0], "released");
  await setup.run(semaphores[0].using(() => {}));
  expect(acquired).toMatchObject([{ resources: ["api"], attempts: 1 }]);
  expect(released).toMatchObject([{ resources: ["api"], outcome: "released" }]);
});

it.each([0, 1.5, 1_001, "3", undefined])("a semaphore refuses %o permits", (permits) => {
  const redlock = createSetup(1).redlock();
  expect(() => new Semaphore(redlock, "api", permits as number)).toThrow(
    /^permits must be an integer from 1 to 1,000, got/,
  );
});
