import {
  isRedlockError,
  type Lease,
  type NamedLock,
  ReadWriteLock,
  type Redlock,
} from "@redlatch/core";
import { collectGarbageUntil } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { first, late, lost, only } from "../recording-node.ts";
import { createClients, pause } from "../telling-nodes.ts";
import { createSetup } from "../test-setup.ts";

/** One lock for each process. */
function createLocks(clients: number) {
  const { setup, redlocks } = createClients(clients);
  const locks = redlocks.map((redlock) => new ReadWriteLock(redlock, "doc"));
  return { setup, redlocks, locks: locks as [ReadWriteLock, ReadWriteLock, ReadWriteLock] };
}

it("readers share the lock, and a writer has it alone", async () => {
  const { setup, locks } = createLocks(3);
  const [one, two, three] = locks;
  const readers = [
    await setup.run(one.read.tryAcquire()),
    await setup.run(one.read.tryAcquire()),
    await setup.run(two.read.tryAcquire()),
  ];
  expect(readers.every((lease) => lease?.isHeld())).toBe(true);
  expect(await setup.run(three.write.tryAcquire())).toBeNull();
  expect(await setup.run(one.write.tryAcquire())).toBeNull();
  for (const lease of readers) expect(await setup.release(lease)).toBe("released");
  const writer = await setup.run(three.write.tryAcquire());
  expect(writer?.isHeld()).toBe(true);
  expect(await setup.run(one.read.tryAcquire())).toBeNull();
  expect(await setup.run(three.read.tryAcquire())).toBeNull();
  expect(await setup.release(writer)).toBe("released");
});

it("a lock of the same name excludes readers and writers, and they exclude it", async () => {
  const { setup, redlocks, locks } = createLocks(3);
  const plain = await setup.run(redlocks[0].acquire("doc"));
  expect(await setup.run(locks[1].read.tryAcquire())).toBeNull();
  expect(await setup.run(locks[1].write.tryAcquire())).toBeNull();
  await setup.release(plain);
  for (const lock of [locks[1].read, locks[1].write]) {
    const lease: Lease | null = await setup.run(lock.tryAcquire());
    expect(await setup.run(redlocks[0].tryAcquire("doc"))).toBeNull();
    await setup.release(lease);
  }
});

it("a waiting writer keeps new readers out, and gets in as soon as those inside have left", async () => {
  const { setup, locks } = createLocks(3);
  const [one, two, three] = locks;
  const reader = await setup.run(one.read.acquire());
  const writer = setup.watch(two.write.acquire());
  await setup.clock.advance(5);
  expect(await setup.run(three.read.tryAcquire())).toBeNull();
  await setup.run(reader.extend());
  await setup.release(reader);
  await setup.clock.advance(1);
  expect(writer.state).toBe("resolved");
  await setup.release(writer.value);
  await setup.clock.advance(1);
  await setup.release(await setup.run(three.read.tryAcquire()));
});

it("a writer that gives up lets waiting readers in at once", async () => {
  const { setup, locks } = createLocks(3);
  const [one, two, three] = locks;
  const reader = await setup.run(one.read.acquire());
  const writer = two.write.acquire({ waitMs: 100 });
  await setup.clock.advance(5);
  const other = setup.watch(three.read.acquire({ retryDelayMs: 5_000 }));
  await setup.clock.advance(50);
  expect(other.state).toBe("pending");
  expect(isRedlockError(await setup.failure(writer), "RESOURCE_HELD")).toBe(true);
  await setup.clock.advance(1);
  expect(other.state).toBe("resolved");
  await setup.release(other.value);
  await setup.release(reader);
});

it("a writer that gives up does not let readers in before another waiting writer", async () => {
  const { setup, locks } = createLocks(3);
  const [one, two, three] = locks;
  const reader = await setup.run(one.read.acquire());
  const patient = setup.watch(three.write.acquire({ waitMs: 5_000 }));
  await setup.clock.advance(1);
  const impatient = setup.watch(two.write.acquire({ waitMs: 10 }));
  await setup.clock.advance(15);
  expect(impatient.state).toBe("rejected");
  expect(await setup.run(two.read.tryAcquire())).toBeNull();
  await setup.release(reader);
  await setup.clock.advance(1);
  await setup.release(patient.value);
});

it("a writer that gives up after a long wait does not let readers in before a writer that came later", async () => {
  const { setup, locks } = createLocks(3);
  const reader = await setup.run(locks[0].read.acquire());
  const first = setup.watch(locks[1].write.acquire({ waitMs: 5_000 }));
  await setup.clock.advance(4_800);
  const second = setup.watch(locks[2].write.acquire());
  await setup.clock.advance(50);
  const waiting = setup.watch(locks[0].read.acquire());
  await setup.clock.advance(1_000);
  expect([first.state, second.state, waiting.state]).toEqual(["rejected", "pending", "pending"]);
  await setup.release(reader);
  await setup.clock.advance(1);
  await setup.release(second.value);
  await setup.clock.advance(1);
  await setup.release(waiting.value);
});

it("an announcement whose withdrawal gets lost keeps readers out only until the writer's next attempt", async () => {
  const { setup, locks } = createLocks(3);
  const [one, two, three] = locks;
  const reader = await setup.run(one.read.acquire());
  const writer = setup.watch(two.write.acquire({ waitMs: 50 }));
  await setup.clock.advance(40);
  for (const node of setup.nodes) node.fault = only("announce", first(1, lost));
  const other = setup.watch(three.read.acquire());
  await setup.clock.advance(20);
  expect([writer.state, other.state]).toEqual(["rejected", "pending"]);
  await setup.clock.advance(1_000);
  expect(other.state).toBe("resolved");
  await setup.release(other.value);
  await setup.release(reader);
});

it("close waits until readers no longer wait for a writer of the closed process", async () => {
  const { setup, redlocks, locks } = createLocks(2);
  const reader = await setup.run(locks[0].read.acquire());
  const writer = setup.watch(locks[1].write.acquire());
  await setup.clock.advance(50);
  expect(await setup.run(locks[0].read.tryAcquire())).toBeNull();
  for (const node of setup.nodes) node.fault = late(setup.clock, 1);
  await setup.run((redlocks[1] as Redlock).close());
  expect(isRedlockError(writer.error, "CLOSED")).toBe(true);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(await setup.run(locks[0].read.tryAcquire()));
  await setup.release(reader);
});

it("a writer that waits for long does not remember all its announcements", async () => {
  const { setup, locks } = createLocks(2);
  const reader = await setup.run(locks[0].read.acquire({ ttlMs: 60_000 }));
  const announcements: WeakRef<object>[] = [];
  setup.node(0).fault = only("announce", ({ options }, execute) => {
    announcements.push(new WeakRef(options));
    return execute();
  });
  const writer = setup.watch(locks[1].write.acquire({ waitMs: Infinity }));
  await setup.clock.advance(30_000);
  for (const { sent } of setup.nodes) sent.length = 0;
  expect(announcements.length).toBeGreaterThan(20);
  const countKept = () => announcements.filter((announcement) => announcement.deref()).length;
  await collectGarbageUntil("fewer than 5 announcements are kept", () => countKept() < 5);
  await setup.release(reader);
  await setup.clock.advance(1);
  await setup.release(writer.value);
});

it("readers that wait behind a writer go in together", async () => {
  const { setup, locks } = createLocks(4);
  const writer = await setup.run(locks[0].write.acquire());
  const readers = locks.flatMap(({ read }) =>
    Array.from({ length: 10 }, () => setup.watch(read.acquire({ retryDelayMs: 5_000 }))),
  );
  await setup.clock.advance(50);
  await setup.release(writer);
  await setup.clock.advance(1);
  expect(readers.filter(({ state }) => state === "resolved")).toHaveLength(40);
  for (const { value } of readers) await setup.release(value);
});

it("readers that never pause do not keep a writer out, nor writers a reader", async () => {
  const { setup, locks } = createLocks(6);
  const endMs = 2_000;
  const counts = { read: 0, write: 0 };
  const inside = { read: 0, write: 0 };
  const work = async (lock: ReadWriteLock, kind: "read" | "write"): Promise<void> => {
    const side: NamedLock = lock[kind];
    while (setup.clock.now < endMs) {
      await side.using({ waitMs: 60_000 }, async () => {
        inside[kind]++;
        expect(inside.write === 0 || inside.write + inside.read === 1).toBe(true);
        await pause(setup, 10);
        inside[kind]--;
        counts[kind]++;
      });
    }
  };
  await setup.run(
    Promise.all(locks.map((lock, index) => work(lock, index < 2 ? "write" : "read"))),
    2 * endMs,
  );
  expect(counts.write).toBeGreaterThan(20);
  expect(counts.read).toBeGreaterThan(20);
  await setup.clock.advance(50);
});

it("each reader expires by itself, however long others read", async () => {
  const { setup, locks } = createLocks(2);
  const short = await setup.run(locks[0].read.acquire({ ttlMs: 100 }));
  const long = await setup.run(locks[0].read.acquire({ ttlMs: 300 }));
  await setup.run(long.extend(400));
  await setup.clock.advance(150);
  expect(short.isHeld()).toBe(false);
  expect((await setup.run(locks[1].inspect())).readers).toHaveLength(1);
  const writer = setup.watch(locks[1].write.acquire());
  await setup.clock.advance(5);
  expect(writer.state).toBe("pending");
  expect(await setup.release(long)).toBe("released");
  await setup.clock.advance(1);
  await setup.release(writer.value);
});

it("the lock stays taken as long as its last reader, whoever came or left in between", async () => {
  const { setup, locks } = createLocks(2);
  const long = await setup.run(locks[0].read.acquire({ ttlMs: 1_000 }));
  const short = await setup.run(locks[0].read.acquire({ ttlMs: 100 }));
  await setup.run(short.extend(110));
  await setup.clock.advance(50);
  await setup.release(short);
  await setup.clock.advance(400);
  expect(long.isHeld()).toBe(true);
  expect(await setup.run(locks[1].write.tryAcquire())).toBeNull();
  await setup.release(long);
});

it("a reader whose keys are gone on a majority is told so by its extension", async () => {
  const { setup, locks } = createLocks(2);
  const reader = await setup.run(locks[0].read.acquire());
  expect(await setup.run(locks[1].forceRelease())).toBe("released");
  expect(isRedlockError(await setup.failure(reader.extend()), "LEASE_LOST")).toBe(true);
  await setup.release(await setup.run(locks[1].write.tryAcquire()));
});

it("inspect names the readers or the writer", async () => {
  const { setup, locks } = createLocks(2);
  expect(await setup.run(locks[1].inspect())).toMatchObject({ verdict: "free", readers: [] });
  const one = await setup.run(locks[0].read.acquire({ owner: "worker 7" }));
  const two = await setup.run(locks[0].read.acquire({ owner: "a\nb: c" }));
  const { verdict, holder, readers } = await setup.run(locks[1].inspect());
  expect({ verdict, token: holder?.token }).toEqual({ verdict: "held", token: "shared" });
  expect(readers.map(({ owner }) => owner).sort()).toEqual(["a\nb: c", "worker 7"]);
  expect(readers.map(({ token }) => token).sort()).toEqual([one.token, two.token].sort());
  await setup.release(one);
  await setup.release(two);
  const writer = await setup.run(locks[0].write.acquire({ owner: "editor" }));
  const written = await setup.run(locks[1].inspect());
  expect(written).toMatchObject({ verdict: "held", holder: { owner: "editor" }, readers: [] });
  await setup.release(writer);
});

it("with the restart guard, a node that has lost its data lets neither readers nor writers in", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ restartGuard: { maxTtlMs: 10_000 } });
  await setup.run(redlock.trustNodes());
  const lock = new ReadWriteLock(redlock, "doc");
  const reader = await setup.run(lock.read.acquire());
  for (const { memory } of setup.nodes.slice(1)) memory.flush();
  for (const refused of [lock.read, lock.write]) {
    const error = await setup.failure(refused.acquire({ waitMs: 0 }));
    expect(isRedlockError(error, "QUORUM_UNREACHABLE")).toBe(true);
  }
  await setup.release(reader);
});

it("a read lock cannot be handed over, and stays held", async () => {
  const { setup, locks } = createLocks(1);
  const reader = await setup.run(locks[0].read.acquire());
  expect(() => reader.handOver()).toThrow(/a read lock cannot be handed over.*"doc"/);
  expect(reader.isHeld()).toBe(true);
  await setup.release(reader);
});

it("writers have fencing tokens in one order with plain locks, and readers have none", async () => {
  const { setup } = createLocks(1);
  const redlock = setup.redlock({ fencing: true });
  const lock = new ReadWriteLock(redlock, "doc");
  const tokens: number[] = [];
  for (const next of [lock.write, redlock, lock.write]) {
    const lease = await setup.run(next === redlock ? redlock.acquire("doc") : lock.write.acquire());
    tokens.push(lease.fencingToken as number);
    await setup.release(lease);
    const reader = await setup.run(lock.read.acquire());
    expect(reader.fencingToken).toBeUndefined();
    await setup.release(reader);
  }
  expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
});

it("a read lock that stays taken for minHoldMs keeps writers out and lets readers in", async () => {
  const { setup, locks } = createLocks(2);
  const reader = await setup.run(locks[0].read.acquire({ minHoldMs: 200 }));
  await setup.release(reader);
  expect(await setup.run(locks[1].write.tryAcquire())).toBeNull();
  await setup.release(await setup.run(locks[1].read.tryAcquire()));
  const writer = await setup.run(locks[1].write.acquire());
  expect(setup.clock.now).toBeGreaterThanOrEqual(200);
  await setup.release(writer);
});
