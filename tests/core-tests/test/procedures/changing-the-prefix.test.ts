import { fileURLToPath } from "node:url";
import { type Lease, type Redlock, runScheduled } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { runBlock } from "../docs/run-block.ts";
import { ContestedLock, TTL_MS } from "./contested-lock.ts";
import { readSection } from "./manual.ts";

const STEPS = readSection("operations.md", "Changing the servers");
/** Other test files write the same block to the default folder, perhaps while this one imports it. */
const FOLDER = fileURLToPath(new URL("../../.cache/docs/changing-the-prefix", import.meta.url));

const { lockOnBoth } = await runBlock<{
  lockOnBoth(old: Redlock, next: Redlock, resource: string, work: () => unknown): Promise<unknown>;
}>("docs/operations.md", "lock-on-both.ts", FOLDER);

const OLD = { keyPrefix: "lock:" };
const NEW = { keyPrefix: "lock2:" };

/** Starts a run in a process with one version of the program. */
function startRun(lock: ContestedLock, version: number, run: string, work: (lease: Lease) => void) {
  const [old, next] = [lock.startProcess(OLD), lock.startProcess(NEW)];
  if (version !== 2) return runScheduled(version === 1 ? old : next, "job", run, work);
  return runScheduled(old, "job", run, ({ signal }) =>
    runScheduled(next, "job", run, { signal }, work),
  );
}

it.each([
  { prefixes: "different prefixes", staging: "staging:", runs: 9 },
  { prefixes: "one prefix, as a control,", staging: "lock:", runs: 4 },
])("with $prefixes production does $runs of 9 runs beside staging", async ({ staging, runs }) => {
  expect(readSection("start/safety.md", "Choose your servers")).toContain(
    "different `keyPrefix` values from the start",
  );
  const lock = new ContestedLock();
  const work = vi.fn();
  const programs = [
    (run: string) => runScheduled(lock.startProcess({ keyPrefix: staging }), "job", run, () => {}),
    (run: string) => runScheduled(lock.startProcess(), "job", run, work),
  ];
  for (let run = 0; run < 9; run++) {
    for (const start of programs) await lock.run(start(String(run)));
    programs.reverse();
  }
  expect(work).toHaveBeenCalledTimes(runs);
});

it.each([
  [1, OLD],
  [3, NEW],
])("on the same servers, version 2 and version %i exclude each other", async (_, prefix) => {
  expect(STEPS).toContain("To change only the `keyPrefix`, deploy the same three versions");
  const lock = new ContestedLock({ waitMs: 1_000 });
  lock.rival = lock.startProcess(prefix);
  const lease = await lock.run(lock.rival.acquire("job"));
  const ask = (work: () => unknown) =>
    lock.run(lockOnBoth(lock.startProcess(OLD), lock.startProcess(NEW), "job", work));
  await expect(ask(() => {})).rejects.toMatchObject({ code: "RESOURCE_HELD" });
  await lock.run(lease.release());
  expect(await ask(() => lock.rival.tryAcquire("job"))).toBeNull();
});

it("version 2 admits no second holder beside an old holder with a bare majority", async () => {
  const lock = new ContestedLock({ waitMs: 6 * TTL_MS });
  await lock.hold();
  const asking = lockOnBoth(lock.startProcess(OLD), lock.startProcess(NEW), "job", lock.isHeld);
  expect(await lock.run(asking)).toBe(false);
});

it("control: changing the prefix in one deployment admits a second holder", async () => {
  const lock = new ContestedLock();
  await lock.hold();
  lock.rival = lock.startProcess(NEW);
  await lock.wait();
  expect(lock.hadSecondHolder).toBe(true);
});

it.each([
  { versions: [1, 2], times: 1 },
  { versions: [2, 1], times: 1 },
  { versions: [2, 3], times: 1 },
  { versions: [3, 2], times: 1 },
  { versions: [1, 3], times: 2 },
])("the versions $versions do one scheduled run $times times", async ({ versions, times }) => {
  expect(STEPS).toContain("nest two `runScheduled` calls");
  const lock = new ContestedLock();
  const work = vi.fn();
  for (const version of versions) await lock.run<unknown>(startRun(lock, version, "1", work));
  expect(work).toHaveBeenCalledTimes(times);
});
