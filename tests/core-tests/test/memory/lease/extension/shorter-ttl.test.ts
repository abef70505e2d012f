import {
  extendByOwner,
  type Lease,
  once,
  ReadWriteLock,
  type Redlock,
  releaseByOwner,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { createSetup } from "../../test-setup.ts";

type Use = (redlock: Redlock, work: (lease: Lease) => Promise<void>) => Promise<unknown>;

const lock: Use = (redlock, work) => redlock.using("a", work);
const write: Use = (redlock, work) => new ReadWriteLock(redlock, "a").write.using(work);

/** Each kind of lock, and what conflicts with it if that is another kind. */
const KINDS: [kind: string, use: Use, useAsRival?: Use][] = [
  ["a mutex", lock],
  ["a fenced mutex", (redlock, work) => redlock.using("a", { fencing: true }, work)],
  ["several resources", (redlock, work) => redlock.using(["a", "b"], work)],
  ["a permit", (redlock, work) => new Semaphore(redlock, "a", 1).using(work)],
  [
    "a fenced permit",
    (redlock, work) => new Semaphore(redlock, "a", 1).using({ fencing: true }, work),
  ],
  ["several permits", (redlock, work) => new Semaphore(redlock, "a", 2).using({ weight: 2 }, work)],
  ["a reader", (redlock, work) => new ReadWriteLock(redlock, "a").read.using(work), write],
  ["a writer", write],
  ["a scheduled job", (redlock, work) => runScheduled(redlock, "a", "run", work), lock],
  ["once", (redlock, work) => once(redlock, "a", { keepMs: 10 }, work)],
];

it.for(KINDS)(
  "an extension never shortens the deadline or the keys of %s",
  async ([, use, useAsRival = use]) => {
    // `runScheduled` and `once` can return without running the work.
    expect.assertions(3);
    const setup = createSetup(3);
    const readKeys = () => setup.nodes.map(({ memory }) => memory.dump());
    const sleep = (ms: number) =>
      new Promise<void>((resolve) => void setup.clock.after(ms, resolve));

    await setup.run(
      use(setup.redlock({ ttlMs: 60_000 }), async (lease) => {
        // The last node answers after the work has begun.
        await sleep(1);
        const { deadline } = lease;
        const keys = readKeys();
        await lease.extend(2_000);
        expect(lease.deadline).toBe(deadline);
        expect(readKeys()).toEqual(keys);

        await sleep(3_000);
        const rival = useAsRival(setup.redlock({ waitMs: 0 }), async () => {});
        await expect(rival).rejects.toMatchObject({ code: "RESOURCE_HELD" });
      }),
    );
    // The result of `once` and the run of a scheduled job outlive their locks.
    for (const { memory } of setup.nodes) memory.flush();
  },
);

it.each([
  ["extendByOwner", extendByOwner],
  ["tryAcquireOrExtendByOwner", tryAcquireOrExtendByOwner],
])("%s never shortens a lock", async (_, extend) => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const owner = "tab";
  await setup.run(tryAcquireOrExtendByOwner(redlock, "a", { owner, ttlMs: 60_000 }));
  expect(await setup.run(extend(redlock, "a", { owner, ttlMs: 2_000 }))).toBe(true);
  for (const { memory } of setup.nodes) expect(memory.dump()["lock:a"]?.remainingMs).toBe(60_000);
  await setup.run(releaseByOwner(redlock, "a", { owner }));
});
