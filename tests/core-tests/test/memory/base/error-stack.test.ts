import { Election, type Lease, ReadWriteLock, type Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { createSetup, type TestSetup } from "../test-setup.ts";

type Call = (redlock: Redlock) => Promise<unknown>;

/** Gives the stack of the error with which the call rejects, called by a function with a name of its own. */
async function stackOf(setup: TestSetup, redlock: Redlock, call: Call): Promise<string> {
  async function chargeInvoice(): Promise<void> {
    await call(redlock);
  }
  const { stack } = (await setup.failure(chargeInvoice())) as Error;
  // What still runs in the background has its time.
  for (const node of setup.nodes) if (node.memory.state === "down") node.memory.restart();
  return stack ?? "";
}

const handle = { resources: ["a"], token: "t0", ttlMs: 1_000, heldSinceMs: 1 };
const options = { waitMs: 500 };

const WAITING: readonly (readonly [string, Call])[] = [
  ["acquire", (redlock) => redlock.acquire("a", options)],
  ["using", (redlock) => redlock.using("a", options, () => 1)],
  ["read.using", (redlock) => new ReadWriteLock(redlock, "a").read.using(options, () => 1)],
  ["write.acquire", (redlock) => new ReadWriteLock(redlock, "a").write.acquire(options)],
];
const TRYING: readonly (readonly [string, Call])[] = [
  ["tryAcquire", (redlock) => redlock.tryAcquire("a")],
  ["tryUsing", (redlock) => redlock.tryUsing("a", () => 1)],
  ["restore", (redlock) => redlock.restore(handle)],
  ["semaphore.acquire", (redlock) => new Semaphore(redlock, "a", 2).acquire(options)],
  ["semaphore.tryUsing", (redlock) => new Semaphore(redlock, "a", 2).tryUsing(() => 1)],
];
const ASKING: readonly (readonly [string, Call])[] = [
  ["inspect", (redlock) => redlock.inspect("a")],
  ["forceRelease", (redlock) => redlock.forceRelease("a")],
  ["election.run", (redlock) => new Election(redlock, "a").run(async () => {})],
];

it.each(WAITING)("the error of %s names its caller if the lock is held", async (_, call) => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2]);
  expect(await stackOf(setup, setup.redlock(), call)).toContain("chargeInvoice");
});

it.each(WAITING)(
  "the error of %s names its caller if this process holds the lock",
  async (_, call) => {
    const setup = createSetup(3);
    const redlock = setup.redlock();
    const lease = await setup.run(redlock.acquire("a"));
    expect(await stackOf(setup, redlock, call)).toContain("chargeInvoice");
    await setup.release(lease);
  },
);

it.each([...WAITING, ...TRYING])(
  "the error of %s names its caller if no quorum answers",
  async (_, call) => {
    const setup = createSetup(3);
    for (const { memory } of setup.nodes) memory.kill();
    expect(await stackOf(setup, setup.redlock(), call)).toContain("chargeInvoice");
  },
);

it.each([...WAITING, ...TRYING, ...ASKING])(
  "the error of %s names its caller after close",
  async (_, call) => {
    const setup = createSetup(3);
    const redlock = setup.redlock();
    await setup.run(redlock.close());
    expect(await stackOf(setup, redlock, call)).toContain("chargeInvoice");
  },
);

it.each([
  ...WAITING,
  ...TRYING,
  ["election.run", (redlock: Redlock) => new Election(redlock, "a").run(async () => {})] as const,
])("the error of %s names its caller, not who called close meanwhile", async (_, call) => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  for (const { memory } of setup.nodes) memory.hang();
  setup.clock.after(10, () => void redlock.close());
  expect(await stackOf(setup, redlock, call)).toContain("chargeInvoice");
  for (const { memory } of setup.nodes) memory.resume();
});

it.each<[what: string, use: (lease: Lease) => unknown]>([
  ["extend", (lease) => lease.extend()],
  ["assertHeld", (lease) => lease.assertHeld()],
  ["handOver", (lease) => lease.handOver()],
])("the error of lease.%s names its caller, though a timer found the loss", async (_, use) => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: false });
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(2_000);
  expect(lease.signal.aborted).toBe(true);
  expect(await stackOf(setup, redlock, async () => use(lease))).toContain("chargeInvoice");
});

it("the error of lease.extend names its caller after close", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(redlock.close());
  expect(await stackOf(setup, redlock, () => lease.extend())).toContain("chargeInvoice");
  await setup.release(lease);
});

it("the loss that using throws names its caller", async () => {
  const setup = createSetup(3);
  const work = async () => {
    for (const { memory } of setup.nodes) memory.flush();
    await new Promise<void>((resolve) => void setup.clock.after(2_000, resolve));
  };
  const call: Call = (redlock) => redlock.using("a", { ttlMs: 1_000 }, work);
  expect(await stackOf(setup, setup.redlock(), call)).toContain("chargeInvoice");
});
