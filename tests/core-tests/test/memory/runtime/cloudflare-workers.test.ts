import { Election, once, ReadWriteLock, type Redlock, Semaphore } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { WorkerSetup } from "./worker-setup.ts";

const FAULTS = ["hangs", "refuses"] as const;

type Using = (redlock: Redlock, name: string, work: () => Promise<string>) => Promise<unknown>;

const KINDS: Record<string, Using> = {
  lock: (redlock, name, work) => redlock.using(name, { fencing: true }, work),
  permit: (redlock, name, work) => new Semaphore(redlock, name, 2).using(work),
  reader: (redlock, name, work) => new ReadWriteLock(redlock, name).read.using(work),
  once: async (redlock, name, work) => (await once(redlock, name, { keepMs: 1_000 }, work)).value,
};

/** The events about other databases than the first one, which is the one that these tests break. */
const otherFailures = ({ failures }: WorkerSetup): string[] =>
  failures.filter((failure) => !failure.startsWith("db-0"));

async function lockInARow(worker: WorkerSetup, redlock: Redlock, count: number): Promise<void> {
  for (let job = 0; job < count; job++)
    await worker.run(redlock.using(`job-${job}`, { waitMs: 0 }, () => {}));
}

/** Starts calls 5 ms apart, so that they share no request. */
function overlap<Value>(
  worker: WorkerSetup,
  count: number,
  call: (index: number) => Promise<Value>,
): Promise<Value[]> {
  const calls = Array.from({ length: count }, (_, index) =>
    worker.sleep(index * 5).then(() => call(index)),
  );
  return worker.run(Promise.all(calls));
}

describe.each([280, 600, 900])("with databases 10, 30 and %i ms away", (farMs) => {
  const createWorker = () => new WorkerSetup([10, 30, farMs]);

  it("a Worker reports no healthy database as failed, and leaves no key on any", async () => {
    const worker = createWorker();
    await lockInARow(worker, worker.redlock(), 20);
    await worker.clock.advance(2_000);
    expect(worker.failures).toEqual([]);
    const keys = worker.databases.flatMap(({ memory }) => Object.keys(memory.dump()));
    expect(keys.filter((key) => key.startsWith("lock:"))).toEqual([]);
  });

  it.each(FAULTS)("a Worker gets a free lock at once after a near database %s", async (fault) => {
    const worker = createWorker();
    const redlock = worker.redlock();
    await lockInARow(worker, redlock, 5);
    worker.database(0).state = fault;
    const lease = await worker.run(redlock.tryAcquire("job-3"));
    expect(await worker.run(lease!.release())).toBe("released");
    expect(otherFailures(worker)).toEqual([]);
  });

  it.each(FAULTS)(
    "a Worker extends and releases its leases after a near database %s",
    async (fault) => {
      const worker = createWorker();
      const redlock = worker.redlock();
      const leases = await overlap(worker, 3, (job) =>
        redlock.acquire(`job-${job}`, { autoExtend: false }),
      );
      await worker.clock.advance(1_000);
      worker.database(0).state = fault;
      for (const lease of leases) await worker.run(lease.extend());
      for (const lease of leases) expect(await worker.run(lease.release())).toBe("released");
      expect(otherFailures(worker)).toEqual([]);
    },
  );

  it.each(FAULTS)("a Worker keeps every kind of lock while a near database %s", async (fault) => {
    for (const [kind, using] of Object.entries(KINDS)) {
      const worker = createWorker();
      const redlock = worker.redlock();
      const work = () => worker.sleep(12_000).then(() => kind);
      worker.sleep(2_000).then(() => {
        worker.database(0).state = fault;
      });
      const results = await overlap(worker, 2, (job) => using(redlock, `job-${job}`, work));
      expect(results).toEqual([kind, kind]);
      expect(otherFailures(worker)).toEqual([]);
    }
  });

  it.each(FAULTS)("a Worker finds the results of once after a near database %s", async (fault) => {
    const worker = createWorker();
    const redlock = worker.redlock();
    const run = (job: number) => once(redlock, `job-${job}`, { keepMs: 60_000 }, () => job);
    await overlap(worker, 2, run);
    await worker.clock.advance(2_000);
    worker.database(0).state = fault;
    expect(await overlap(worker, 2, run)).toEqual([0, 1].map((value) => ({ value, ran: false })));
  });

  it.each(FAULTS)("a Worker stays the leader while a near database %s", async (fault) => {
    const worker = createWorker();
    const redlock = worker.redlock();
    await lockInARow(worker, redlock, 5);
    const election = new Election(redlock, "a", { candidateId: "worker" });
    const shutdown = new AbortController();
    let wasDeposed: boolean | undefined;
    const running = election.run(
      async ({ signal }) => {
        await worker.sleep(2_000);
        worker.database(0).state = fault;
        await worker.sleep(30_000);
        wasDeposed = signal.aborted;
        shutdown.abort();
      },
      { signal: shutdown.signal },
    );
    await worker.run(running);
    expect(wasDeposed).toBe(false);
    expect(otherFailures(worker)).toEqual([]);
  });

  it("inspect in a Worker waits for the distant database", async () => {
    const worker = createWorker();
    const redlock = worker.redlock();
    const inspections = await overlap(worker, 2, (job) => redlock.inspect(`job-${job}`));
    const states = inspections.flatMap(({ nodes }) => nodes.map(({ state }) => state));
    expect(states).toEqual(Array(6).fill("free"));
  });

  it("a Worker waits 8 seconds for a holder within 50 requests", async () => {
    const worker = createWorker();
    for (const { memory } of worker.databases)
      memory.execute(["SET", "lock:a", "other", "PX", "8000"]);
    await worker.run(worker.redlock().using("a", () => {}));
    await worker.clock.advance(2_000);
    expect(worker.requests.length).toBeLessThanOrEqual(50);
    expect(worker.failures).toEqual([]);
  });
});

it("a Worker's release that has waited for an extension still reaches a distant database", async () => {
  const worker = new WorkerSetup([10, 30, 400]);
  const lease = await worker.run(worker.redlock().acquire("a"));
  await worker.clock.advance(1_000);
  await worker.run(lease.extend());
  await worker.run(lease.release());
  await worker.clock.advance(1_000);
  expect(worker.database(2).memory.dump()["lock:a"]).toBeUndefined();
});

it("a Worker's release that has waited for an extension gets the whole timeout", async () => {
  const worker = new WorkerSetup([10, 30, 700]);
  const lease = await worker.run(worker.redlock().acquire("a"));
  await worker.clock.advance(1_000);
  await worker.run(lease.extend());
  worker.database(0).state = "hangs";
  expect(await worker.run(lease.release())).toBe("released");
});

it("a Worker waits for a distant database if only that can show that a lock is held", async () => {
  const worker = new WorkerSetup([10, 20, 30, 400]);
  worker.database(0).state = "refuses";
  for (const { memory } of worker.databases) memory.execute(["SET", "lock:a", "other"]);
  const redlock = worker.redlock();
  expect(await overlap(worker, 2, () => redlock.tryAcquire("a"))).toEqual([null, null]);
});

it("a Worker extends its leases with a distant database after a near one has lost the keys", async () => {
  const worker = new WorkerSetup([10, 30, 400]);
  const redlock = worker.redlock();
  const leases = await overlap(worker, 3, (job) => redlock.acquire(`job-${job}`));
  await worker.clock.advance(1_000);
  worker.database(0).memory.execute(["DEL", "lock:job-0", "lock:job-1", "lock:job-2"]);
  await expect(overlap(worker, 3, (job) => leases[job]!.extend())).resolves.toHaveLength(3);
});

it("a Worker waits for a distant database if only that can name the leader", async () => {
  const worker = new WorkerSetup([10, 30, 400]);
  const election = new Election(worker.redlock(), "a", { candidateId: "worker" });
  election.run(() => new Promise(() => {}));
  await worker.clock.advance(1_500);
  worker.database(0).memory.execute(["DEL", "lock:a"]);
  const observer = new Election(worker.redlock(), "a");
  const leaders = await overlap(worker, 2, () => observer.leader());
  expect(leaders.map((leader) => leader?.candidateId)).toEqual(["worker", "worker"]);
});

it.each([
  ["hangs", "no answer within 1000 ms"],
  ["refuses", "Network connection lost."],
] as const)("a Worker reports a distant database that %s", async (fault, cause) => {
  const worker = new WorkerSetup([10, 30, 600]);
  worker.database(2).state = fault;
  await lockInARow(worker, worker.redlock(), 1);
  await worker.clock.advance(1_000);
  expect(worker.failures).toEqual([`db-2.test: ${cause}`]);
});

it("a Worker closes the connection of a second release if the database has begun to hang", async () => {
  const worker = new WorkerSetup([10, 30, 150]);
  await lockInARow(worker, worker.redlock(), 1);
  worker.database(2).state = "hangs";
  await worker.clock.advance(3_000);
  expect(worker.openConnections).toBe(0);
});

it("a Worker stops asking a hung database for locks, until it answers again", async () => {
  const worker = new WorkerSetup([10, 30, 280]);
  const redlock = worker.redlock();
  worker.database(2).state = "hangs";
  await lockInARow(worker, redlock, 80);
  const lease = await worker.run(redlock.acquire("a"));
  await worker.clock.advance(1);
  expect(lease.votes[2]).toMatchObject({ cause: { message: expect.stringMatching(/^suspected/) } });
  worker.database(2).state = "up";
  await lockInARow(worker, redlock, 40);
  await worker.run(redlock.acquire("b"));
  await worker.clock.advance(280);
  expect(worker.database(2).memory.dump()["lock:b"]).toBeDefined();
});

describe.each([3, 5])("with a hung minority of %i databases", (count) => {
  function createWorker(): WorkerSetup {
    const worker = new WorkerSetup(Array(count).fill(30));
    for (const database of worker.databases.slice(0, count / 2)) database.state = "hangs";
    return worker;
  }

  it("a Worker has connections for ten overlapping locks, and closes them all", async () => {
    const worker = createWorker();
    const redlock = worker.redlock({ waitMs: 0 });
    await overlap(worker, 10, (job) => redlock.using(`job-${job}`, () => worker.sleep(300)));
    expect(worker.clock.now).toBeLessThan(1_300);
    await worker.clock.advance(3_000);
    expect(worker.failures).toHaveLength(Math.floor(count / 2));
    expect(worker.openConnections).toBe(0);
  });

  it("a Worker has connections for ten overlapping locks while it waits for the lists of new databases", async () => {
    const worker = createWorker();
    for (const { memory } of worker.databases) memory.flush();
    const redlock = worker.redlock({ waitMs: 0 });
    await overlap(worker, 10, (job) => redlock.using(`job-${job}`, () => worker.sleep(300)));
    expect(worker.clock.now).toBeLessThan(2_300);
  });

  it("a Worker has connections to undo twenty attempts in a row", async () => {
    const worker = createWorker();
    const redlock = worker.redlock();
    for (const { memory } of worker.databases) memory.execute(["SET", "lock:a", "other"]);
    for (let attempt = 0; attempt < 20; attempt++) {
      const startMs = worker.clock.now;
      expect(await worker.run(redlock.tryAcquire("a"))).toBeNull();
      expect(worker.clock.now - startMs).toBeLessThan(400);
    }
  });

  it("a Worker has connections for twenty forced releases in a row", async () => {
    const worker = createWorker();
    const redlock = worker.redlock();
    for (let job = 0; job < 20; job++) {
      const startMs = worker.clock.now;
      await worker.run(redlock.forceRelease(`job-${job}`));
      expect(worker.clock.now - startMs).toBeLessThan(400);
    }
  });
});

it("a Worker whose database hangs waits 8 seconds for a holder within 50 requests", async () => {
  const worker = new WorkerSetup([10, 30, 280]);
  worker.database(2).state = "hangs";
  for (const { memory } of worker.databases)
    memory.execute(["SET", "lock:a", "other", "PX", "8000"]);
  await worker.run(worker.redlock().using("a", () => {}));
  await worker.clock.advance(2_000);
  expect(worker.requests.length).toBeLessThanOrEqual(50);
});

describe.each([30, 400, 900])("with a third database %i ms away", (farMs) => {
  const countTexts = (worker: WorkerSetup): number =>
    worker.requests.splice(0).join().split('"EVAL"').length - 1;

  /** Each request has its own nodes and Redlock. */
  async function serveRequests(worker: WorkerSetup, count: number, gapMs: number): Promise<void> {
    for (let request = 0; request < count; request++) {
      await worker.run(worker.redlock().using("a", () => {}));
      await worker.clock.advance(gapMs);
    }
  }

  it.each([50, 5_000])(
    "a warm Worker sends hardly any text, with a request every %i ms",
    async (gapMs) => {
      const worker = new WorkerSetup([10, 20, farMs]);
      await serveRequests(worker, 30, gapMs);
      expect(countTexts(worker)).toBeGreaterThan(0);
      await serveRequests(worker, 30, gapMs);
      // At most the release's, every 10 seconds, and to the third database.
      expect(countTexts(worker)).toBeLessThanOrEqual(Math.ceil((30 * gapMs) / 10_000));
    },
  );

  it.each([
    ["hears its replies", "up"],
    ["hears none of its replies", "mute"],
  ] as const)("a Worker that %s gives that database its lost scripts again", async (_, state) => {
    const worker = new WorkerSetup([10, 20, farMs]);
    const database = worker.database(2);
    await serveRequests(worker, 3, 2_000);
    database.memory.flushScripts();
    database.state = state;
    await serveRequests(worker, 2, 2_000);
    const lease = await worker.run(worker.redlock().acquire("b"));
    await worker.clock.advance(2_000);
    expect(database.memory.dump()["lock:b"]).toBeDefined();
    await worker.run(lease.release());
    await worker.clock.advance(2_000);
    expect(database.memory.dump()["lock:b"]).toBeUndefined();
  });
});

it("a Worker sends a distant database the text of the release again if the first one has not arrived", async () => {
  const worker = new WorkerSetup([10, 20, 400]);
  const database = worker.database(2);
  for (let request = 0; request < 20; request++) {
    const lease = await worker.run(worker.redlock().acquire(`job-${request}`));
    await worker.clock.advance(1_000);
    // The request ends before the release is answered.
    database.state = request === 0 ? "hangs" : "mute";
    await worker.run(lease.release());
    await worker.clock.advance(1_000);
    database.state = "up";
  }
  expect(Object.keys(database.memory.dump())).not.toContain("lock:job-19");
});

it("locks that a Worker takes together share their requests and the text of their scripts", async () => {
  const worker = new WorkerSetup([30, 30, 30]);
  const redlock = worker.redlock({ onNodeListMismatch: "ignore" });
  const jobs = Array.from({ length: 30 }, (_, job) => redlock.acquire(`job-${job}`));
  await worker.run(Promise.all(jobs));
  expect(worker.requests.map((body) => body.match(/"EVAL"/g)?.length)).toEqual([1, 1, 1]);
});
