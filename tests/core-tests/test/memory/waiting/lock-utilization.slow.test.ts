import { type Lease, type NamedLock, ReadWriteLock, type Redlock, Semaphore } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

const HOLD_MS = 100;
const PROCESSES = 5;
/** How many holds are measured, for each permit. */
const HOLDS = 20;

interface Kind {
  readonly permits?: number;
  /** Whether the first process is a reader. */
  readonly hasReader?: boolean;
  open(redlock: Redlock, process: number): Pick<NamedLock, "acquire" | "tryAcquire">;
}

const plainLock = (redlock: Redlock, resources: string[]): ReturnType<Kind["open"]> => ({
  acquire: (options) => redlock.acquire(resources, options),
  tryAcquire: (options) => redlock.tryAcquire(resources, options),
});

const KINDS = {
  "a lock": { open: (redlock) => plainLock(redlock, ["a"]) },
  "a lock on two resources": { open: (redlock) => plainLock(redlock, ["a", "b"]) },
  "a semaphore": { permits: 2, open: (redlock) => new Semaphore(redlock, "a", 2) },
  // One reader shares the lock with nobody, so the ideal queue is that of a lock.
  "a read-write lock": {
    hasReader: true,
    open: (redlock, process) => new ReadWriteLock(redlock, "a")[process === 0 ? "read" : "write"],
  },
} satisfies Record<string, Kind>;

/** One turn of a process. */
interface Turn {
  readonly deployment: Deployment;
  /** Another process, which does not wait for the lock. */
  readonly other: Redlock;
  readonly holdMs: number;
  readonly isReader: boolean;
  acquire: NamedLock["acquire"];
  /** In every second process, tries to pass the line with `tryAcquire`. */
  barge(): Promise<Lease | null>;
}

async function releaseLater({ deployment, holdMs }: Turn, lease: Lease | null): Promise<void> {
  await deployment.sleep(holdMs);
  await lease?.release();
}

const ENDINGS = {
  "a release": async (turn) => releaseLater(turn, await turn.acquire()),
  "a release by the process that took over": async (turn) => {
    const lease = await turn.acquire();
    // Read locks cannot be handed over.
    await releaseLater(turn, turn.isReader ? lease : await turn.other.restore(lease.handOver()));
  },
  expiry: async ({ acquire, deployment, holdMs }) => {
    await acquire({ ttlMs: holdMs, keepLostKeys: true });
    await deployment.sleep(holdMs);
  },
  "the end of minHoldMs": async ({ acquire, holdMs }) => {
    await (await acquire({ minHoldMs: holdMs })).release();
  },
  forceRelease: async ({ acquire, deployment, other, holdMs }) => {
    const lease = await acquire();
    await deployment.sleep(holdMs);
    await Promise.all(lease.resources.map((resource) => other.forceRelease(resource)));
    await lease.release();
  },
  "a release, also of holders that have passed the line": async (turn) => {
    await releaseLater(turn, (await turn.barge()) ?? (await turn.acquire()));
  },
} satisfies Record<string, (turn: Turn) => Promise<void>>;

/** Keeps a lock busy, and returns how much it was used, compared with an ideal queue. */
async function measureUse(
  { open, permits = 1, hasReader = false }: Kind,
  takeTurn: (turn: Turn) => Promise<void>,
  subscribes: boolean,
): Promise<number> {
  const deployment = new Deployment(1);
  const { clock } = deployment;
  const start = () =>
    deployment.redlock({ waitMs: 60_000 }, (node) =>
      subscribes ? deployment.subscribing(node) : node,
    );
  const other = start();
  let [holds, idealMs, endMs] = [0, 0, 0];

  async function runProcess(process: number): Promise<void> {
    const lock = open(start(), process);
    await deployment.sleep(5 * process);
    while (holds < HOLDS * permits) {
      const holdMs = Math.round(deployment.vary(HOLD_MS));
      const count = <Result>(lease: Result): Result => {
        if (!lease || ++holds > HOLDS * permits) return lease;
        // An ideal queue needs a hold and two round trips for each grant before the last ones.
        if (holds <= (HOLDS - 1) * permits) idealMs += (holdMs + 2) / permits;
        endMs = clock.now;
        return lease;
      };
      await takeTurn({
        deployment,
        other,
        holdMs,
        isReader: hasReader && process === 0,
        acquire: (options) => lock.acquire(options).then(count),
        barge: async () => (process % 2 === 1 ? count(await lock.tryAcquire()) : null),
      });
    }
  }

  const processes = Array.from({ length: PROCESSES * permits }, (_, at) => runProcess(at));
  await deployment.run(Promise.all(processes));
  return idealMs / endMs;
}

describe.each([
  ["poll", false],
  ["subscribe", true],
])("processes that %s", (_, subscribes) => {
  const rows = Object.entries(KINDS).flatMap(([kindName, kind]) =>
    Object.entries(ENDINGS).map(
      ([ending, takeTurn]) => [kindName, ending, kind, takeTurn] as const,
    ),
  );

  it.each(rows)(
    "use %s at least 80 percent as much as an ideal queue if its holds end by %s",
    async (_kind, _ending, kind, takeTurn) => {
      expect(await measureUse(kind, takeTurn, subscribes)).toBeGreaterThan(0.8);
    },
  );
});

it("two processes that poll and hand their locks over use them at least 80 percent of the time", async () => {
  const deployment = new Deployment(1);
  const other = deployment.redlock();
  const runProcess = async (redlock: Redlock): Promise<void> => {
    for (let turn = 0; turn < HOLDS; turn++) {
      const lease = await other.restore((await redlock.acquire("a")).handOver());
      await deployment.sleep(HOLD_MS);
      await lease.release();
    }
  };
  await deployment.run(Promise.all([deployment.redlock(), deployment.redlock()].map(runProcess)));
  expect((2 * HOLDS * (HOLD_MS + 2)) / deployment.clock.now).toBeGreaterThan(0.8);
});

it("the long hold before which a line has formed does not slow down the short ones after it", async () => {
  const deployment = new Deployment(1);
  const lease = await deployment.run(deployment.redlock().acquire("a"));
  const delays: number[] = [];
  const turns = Array.from({ length: 3 }, () => {
    const redlock = deployment.redlock();
    redlock.on("waiting", ({ delayMs }) => delays.push(delayMs));
    return redlock.using("a", () => deployment.sleep(10));
  });
  await deployment.clock.advance(4_000);
  await deployment.run(Promise.all([lease.release(), Promise.race(turns)]));
  delays.length = 0;
  const late = deployment.redlock();
  late.on("waiting", ({ delayMs }) => delays.push(delayMs));
  await deployment.run(Promise.all([...turns, late.using("a", () => {})]));
  expect(Math.max(...delays)).toBeLessThan(200);
});

describe("a waiter that has stood behind another one", () => {
  /** The first waiter has the lock, and the second one still waits. */
  async function advanceLine() {
    const deployment = new Deployment(1);
    const start = () => deployment.redlock({}, (node) => deployment.subscribing(node));
    const holder = await deployment.run(start().acquire("a"));
    const redlock = start();
    const first = redlock.acquire("a");
    await deployment.clock.advance(10);
    const second = start().acquire("a");
    await deployment.clock.advance(10);
    const [lease] = await deployment.run(Promise.all([first, holder.release()]));
    /** How long after this release the second waiter has the lock. */
    const measureIdleMs = async (release: () => Promise<unknown>): Promise<number> => {
      const releasedMs = deployment.clock.now;
      await deployment.run(Promise.all([release(), second]));
      return deployment.clock.now - releasedMs;
    };
    return { deployment, redlock, lease, measureIdleMs };
  }

  it("hears at once of the end of a long hold that was handed over", async () => {
    const { deployment, redlock, lease, measureIdleMs } = await advanceLine();
    const restored = await deployment.run(redlock.restore(lease.handOver()));
    await deployment.clock.advance(2_000);
    expect(await measureIdleMs(() => restored.release())).toBeLessThan(3);
  });

  it("hears at once of the release by a client that has passed it", async () => {
    const { deployment, lease, measureIdleMs } = await advanceLine();
    const server = deployment.servers[0]!;
    const unsubscribe = await server.subscribe("lock:a", () => {
      server.execute(["SET", "lock:a", "other", "PX", "10000"]);
    });
    await deployment.run(lease.release());
    await unsubscribe();
    await deployment.clock.advance(5);
    const release = async (): Promise<void> => {
      server.execute(["DEL", "lock:a"]);
      server.execute(["PUBLISH", "lock:a", ""]);
    };
    expect(await measureIdleMs(release)).toBeLessThan(3);
  });
});
