import { Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";
import { watched } from "../watched.ts";

const times = <Value>(count: number, create: (index: number) => Value) =>
  Array.from({ length: count }, (_, index) => create(index));

function start(permits: number, deployment = new Deployment(1)) {
  const redlock = deployment.redlock({ waitMs: 600_000, ttlMs: 60_000 });
  return { deployment, redlock, semaphore: new Semaphore(redlock, "s", permits) };
}

it.each([
  { low: 8, high: 9, weight: 1 },
  { low: 0, high: 1, weight: 1 },
  { low: 3, high: 4, weight: 4 },
])(
  "changes between $low and $high take no longer with a long backlog of weight $weight",
  ({ low, high, weight }) => {
    function measureFastestMs(backlog: number) {
      const { semaphore } = start(high);
      times(backlog, () => semaphore.acquire({ weight }));
      const durations = times(30, () => {
        const startMs = performance.now();
        times(20, (change) => semaphore.setPermits(change % 2 ? high : low));
        return performance.now() - startMs;
      });
      return Math.min(...durations);
    }
    const shortMs = measureFastestMs(50);
    expect(measureFastestMs(5_000)).toBeLessThan(10 * shortMs);
  },
);

it("a backlog of mixed weights stays within a limit that changes after each job", async () => {
  const { deployment, semaphore } = start(8, new Deployment(3));
  let used = 0;
  const excess: number[] = [];
  const jobs = times(150, async (job) => {
    const weight = 1 + (job % 3);
    await semaphore.using({ weight }, async () => {
      used += weight;
      if (used > semaphore.permits) excess.push(job);
      await deployment.sleep(deployment.vary(20));
      used -= weight;
      semaphore.setPermits(3 + ((job * 5) % 11));
    });
  });
  await deployment.run(Promise.all(jobs));
  expect(excess).toEqual([]);
});

it("the calls of a backlog keep their order across weights, and pass only those that are too heavy", async () => {
  const { deployment, semaphore } = start(1);
  const order: number[] = [];
  const weights = times(120, (job) => 3 + (job % 4));
  for (const [job, weight] of weights.entries())
    void semaphore.using({ weight }, () => order.push(job));
  for (const permits of [2, 4, 6]) {
    semaphore.setPermits(permits);
    await deployment.clock.advance(2_000);
  }
  const jobs = [...weights.keys()];
  expect(order).toEqual([
    ...jobs.filter((job) => weights[job]! <= 4),
    ...jobs.filter((job) => weights[job]! > 4),
  ]);
});

it("a backlog that waits for another process changes lines, and gets new permits at once", async () => {
  const { deployment, semaphore } = start(1);
  const [ofTwo, ofThree] = [2, 3].map((permits) => start(permits, deployment).semaphore);
  await deployment.run(ofThree!.acquire({ weight: 3 }));
  const calls = times(50, () => watched(deployment.clock, semaphore.acquire()));
  for (const permits of [2, 3]) {
    await deployment.clock.advance(1_000);
    semaphore.setPermits(permits);
  }
  await deployment.clock.advance(20);
  const inspections = await deployment.run(Promise.all([ofTwo!.inspect(), ofThree!.inspect()]));
  // The first call has one ticket, and the others share a second.
  expect(inspections.map(({ waiters }) => waiters)).toEqual([0, 2]);
  semaphore.setPermits(6);
  await deployment.clock.advance(10);
  expect(calls.filter(({ state }) => state === "resolved")).toHaveLength(3);
});

it.each([
  { asks: "before", freed: 2, holders: "ab" },
  { asks: "before", freed: 3, holders: "aab" },
  { asks: "after", freed: 1, holders: "a" },
  { asks: "after", freed: 2, holders: "aa" },
  { asks: "after", freed: 3, holders: "aab" },
])(
  "with process a in the line twice, $freed freed permits go immediately to $holders if process b asks $asks a calls setPermits",
  async ({ asks, freed, holders }) => {
    const deployment = new Deployment(1);
    const connect = () => deployment.redlock({}, (node) => deployment.subscribing(node));
    const [holder, a, b] = [3, 2, 3].map((permits) => new Semaphore(connect(), "s", permits));
    const leases = await deployment.run(Promise.all(times(3, () => holder!.acquire())));
    const granted: string[] = [];
    times(2, () => a!.acquire().then(() => granted.push("a")));
    await deployment.clock.advance(1_000);
    const steps = [() => b!.acquire().then(() => granted.push("b")), () => a!.setPermits(3)];
    for (const step of asks === "before" ? steps : steps.toReversed()) {
      void step();
      await deployment.clock.advance(10);
    }
    expect((await deployment.run(holder!.inspect())).waiters).toBe(3);

    await deployment.run(Promise.all(leases.slice(0, freed).map((lease) => lease.release())));
    await deployment.clock.advance(10);
    expect(granted.toSorted().join("")).toBe(holders);
  },
);

it("a paused backlog times out with an error that names the limit, and blocks no other object", async () => {
  const { deployment, redlock, semaphore } = start(1);
  const calls = times(50, () => semaphore.acquire({ waitMs: 100 }).catch(({ message }) => message));
  const other = watched(deployment.clock, new Semaphore(redlock, "s", 1).acquire());
  semaphore.setPermits(2);
  semaphore.setPermits(0);
  for (const message of await deployment.run(Promise.all(calls)))
    expect(message).toContain("limited to 0 permits");
  expect(other.state).toBe("resolved");
});

it("objects that are created for each request share one queue after each has changed its limit", async () => {
  const { deployment, redlock } = start(3);
  await deployment.run(start(3, deployment).semaphore.acquire({ weight: 3 }));
  const semaphores = times(100, () => new Semaphore(redlock, "s", 3));
  for (const semaphore of semaphores) void semaphore.acquire();
  for (const semaphore of semaphores) semaphore.setPermits(2);
  await deployment.clock.advance(1_000);
  let attempts = 0;
  redlock.on("attempt", () => attempts++);
  await deployment.clock.advance(1_000);
  expect(attempts).toBeGreaterThan(0);
  expect(attempts).toBeLessThan(50);
});

it("two objects with backlogs count each other's holders after both have lowered their limit", async () => {
  const { deployment, redlock, semaphore } = start(20);
  const semaphores = [semaphore, new Semaphore(redlock, "s", 20)];
  let running = 0;
  const excess: number[] = [];
  const jobs = times(100, (job) =>
    semaphores[job % 2]!.using(async () => {
      if (++running > semaphore.permits) excess.push(job);
      await deployment.sleep(deployment.vary(100));
      running--;
    }),
  );
  await deployment.clock.advance(20);
  for (const each of semaphores) each.setPermits(10);
  await deployment.run(Promise.all(jobs));
  expect(excess).toEqual([]);
});

it("a call that has lost its turn leaves the line of the old limit, too", async () => {
  const { deployment, semaphore } = start(2);
  const { semaphore: other } = start(3, deployment);
  await deployment.run(other.acquire({ weight: 3 }));
  // Each call gets another ticket.
  for (let count = 0; count < 3; count++) {
    void semaphore.acquire();
    await deployment.clock.advance(1_000);
  }
  semaphore.setPermits(3);
  await deployment.clock.advance(10);
  expect((await deployment.run(other.inspect())).waiters).toBeGreaterThan(0);
  semaphore.setPermits(0);
  await deployment.clock.advance(5);
  expect((await deployment.run(other.inspect())).waiters).toBe(0);
});

it("a permit that comes from another object wakes its own line after that object has changed its limit", async () => {
  const deployment = new Deployment(1);
  const connect = () => deployment.redlock({}, (node) => deployment.subscribing(node));
  const redlock = connect();
  const [giver, taker] = times(2, () => new Semaphore(redlock, "s", 4));
  const given = await deployment.run(Promise.all(times(4, () => giver!.acquire())));
  const taking = Promise.all(times(4, () => taker!.acquire()));
  for (const lease of given) await deployment.run(lease.release());
  const taken = await deployment.run(taking);
  giver!.setPermits(1);
  const waiters = times(4, () =>
    watched(deployment.clock, new Semaphore(connect(), "s", 4).acquire()),
  );
  await deployment.clock.advance(2_000);
  await deployment.run(Promise.all(taken.map((lease) => lease.release())));
  await deployment.clock.advance(10);
  expect(waiters.map(({ state }) => state)).toEqual(times(4, () => "resolved"));
});
