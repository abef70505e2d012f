import { type Lease, Redlock } from "@redlatch/core";
import { beforeAll, expect, it } from "vitest";
import { runBlock } from "../docs/run-block.ts";
import { createSetup, heard, type TestSetup } from "../memory/test-setup.ts";
import { readSection } from "./manual.ts";

type Lock = (work: () => Promise<void>) => Promise<void>;

interface Guide {
  lockOnBoth(
    oldServers: Redlock,
    newServers: Redlock,
    resource: string,
    work: (lease: Lease) => Promise<void>,
  ): Promise<void>;
}

let guide: Guide;
beforeAll(async () => {
  guide = await runBlock<Guide>("docs/operations.md", "lock-on-both.ts");
});

/** A process with one version of the program. The old and the new servers have one in common. */
function startProcess(setup: TestSetup, version: number, mismatches: unknown[][]): Lock {
  const { clock, nodes } = setup;
  const oldServers = new Redlock(nodes.slice(0, 3), { clock, waitMs: 60_000 });
  const newServers = new Redlock(nodes.slice(2), { clock, waitMs: 60_000, keyPrefix: "lock2:" });
  mismatches.push(heard(oldServers, "nodeListMismatch"), heard(newServers, "nodeListMismatch"));
  if (version === 1) return (work) => oldServers.using("a", work);
  if (version === 2) return (work) => guide.lockOnBoth(oldServers, newServers, "a", work);
  return (work) => newServers.using("a", work);
}

/** Runs two processes of each version at the same time. Returns how many of them worked at once at the most. */
async function compete(versions: readonly number[]): Promise<number> {
  const setup = createSetup(5);
  const mismatches: unknown[][] = [];
  let working = 0;
  let most = 0;
  const work = async (): Promise<void> => {
    most = Math.max(most, ++working);
    await new Promise<void>((resolve) => void setup.clock.after(50, resolve));
    working--;
  };
  const processes = [...versions, ...versions].map(async (version) => {
    const lock = startProcess(setup, version, mismatches);
    for (let cycle = 0; cycle < 5; cycle++) await lock(work);
  });
  await setup.run(Promise.all(processes), 600_000);
  expect(mismatches.flat()).toEqual([]);
  return most;
}

it.each([
  [1, 2],
  [2, 3],
])(
  "versions %i and %i of the guide exclude each other while the servers are changed",
  async (...versions) => {
    expect(await compete(versions)).toBe(1);
  },
);

it("the first and the last version do not exclude each other, so the steps wait before the last one", async () => {
  expect(await compete([1, 3])).toBeGreaterThan(1);
  expect(readSection("operations.md", "Changing the servers")).toContain(
    "wait in the same way before you deploy the third",
  );
});
