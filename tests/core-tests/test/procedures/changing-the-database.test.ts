import { fileURLToPath } from "node:url";
import { Redlock, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { runBlock } from "../docs/run-block.ts";
import { readSection } from "./manual.ts";

const ADVICE = readSection("start/safety.md", "Choose your servers");
/** Other test files write the same block to the default folder, perhaps while this one imports it. */
const FOLDER = fileURLToPath(new URL("../../.cache/docs/changing-the-database", import.meta.url));

const { lockOnBoth } = await runBlock<{
  lockOnBoth(old: Redlock, next: Redlock, resource: string, work: () => unknown): Promise<unknown>;
}>("docs/operations.md", "lock-on-both.ts", FOLDER);

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(1);
});
beforeEach(() => pool.servers[0]!.flush());
afterAll(() => pool.stop());

function connect(database: number) {
  const client = new Redis(`${pool.servers[0]!.url}/${database}`);
  onTestFinished(() => client.disconnect());
  return ioredisNode(client);
}

function lockIn(database: number, options: RedlockOptions = {}): Redlock {
  const limits = { ttlMs: 60_000, waitMs: 0, nodeTimeoutMs: 10_000 };
  const redlock = new Redlock([connect(database)], { ...limits, ...options });
  onTestFinished(() => redlock.close());
  return redlock;
}

/** Whether a rival gets a held lock after a cache in database 0 has sent `command`. */
async function hasSecondHolder(database: number, command: string): Promise<boolean> {
  const lease = await lockIn(database).acquire("job");
  await pool.servers[0]!.command(command);
  return (await lockIn(database).tryAcquire("job")) !== null && lease.isHeld();
}

it("a lock in its own database has no second holder after a cache has cleared another one", async () => {
  expect(ADVICE).toContain("Give the locks their own database or server");
  expect(await hasSecondHolder(1, "FLUSHDB")).toBe(false);
});

it("control: a cache that clears the database of a lock admits a second holder", async () => {
  expect(await hasSecondHolder(0, "FLUSHDB")).toBe(true);
});

it("control: FLUSHALL admits a second holder although the lock has its own database", async () => {
  expect(ADVICE).toContain("Use another server if anything sends `FLUSHALL`");
  expect(await hasSecondHolder(1, "FLUSHALL")).toBe(true);
});

/** Runs the work in a new process with one version of a program that moves its locks from database 0 to 1. */
function runInVersion(version: number, work: () => unknown): Promise<unknown> {
  const lockInNew = () => lockIn(1, { keyPrefix: "lock2:" });
  if (version === 2) return lockOnBoth(lockIn(0), lockInNew(), "job", work);
  return (version === 1 ? lockIn(0) : lockInNew()).using("job", work);
}

it.each([
  [1, 2],
  [2, 1],
  [2, 3],
  [3, 2],
])("during a change of the database, version %i keeps out version %i", async (holder, rival) => {
  expect(ADVICE).toContain("another database later, follow the steps");
  const ask = () => runInVersion(rival, () => "ran").catch((error) => error.code);
  expect(await runInVersion(holder, ask)).toBe("RESOURCE_HELD");
  expect(await ask()).toBe("ran");
});

it("control: changing the database in one deployment admits a second holder", async () => {
  const { ran } = await lockIn(0).using("job", () => lockIn(1).tryUsing("job", () => {}));
  expect(ran).toBe(true);
});

it("a new database cannot be added like a new server, because a Redlock refuses two of one server", () => {
  expect(() => new Redlock([connect(0), connect(1)])).toThrow("use one node for each Redis server");
});
