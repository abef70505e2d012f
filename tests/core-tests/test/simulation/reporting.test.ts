import {
  type Fault,
  type FaultWeights,
  reportOf,
  type SimulationOptions,
  type SimulationResult,
  shrink,
  simulate,
  timelineOf,
} from "@redlatch/testing/simulator";
import { beforeAll, describe, expect, it } from "vitest";

// Node clocks beyond the assumed drift break the lock, among other faults that have no part in it.
const BROKEN = {
  faults: { count: 12, weights: { "node-clock-rate": 3, abort: 1, pause: 1, "flush-scripts": 1 } },
};

describe("a simulation that breaks a promise", () => {
  let options: Parameters<typeof simulate>[0];
  let result: SimulationResult;

  beforeAll(async () => {
    for (let seed = 0; !result?.violations.length; seed++) {
      options = { ...BROKEN, seed };
      result = await simulate(options);
    }
  });

  it("a simulation that breaks a promise is found again with fewer faults, each of which is needed", async () => {
    const small = await shrink(options, result);
    expect(small.faults.length).toBeLessThan(result.faults.length);
    expect(small.violations[0]?.invariant).toBe(result.violations[0]?.invariant);
    for (const needed of small.faults) {
      const faults = small.faults.filter((fault) => fault !== needed);
      const without = await simulate({ ...options, faults });
      expect(without.violations[0]?.invariant).not.toBe(small.violations[0]?.invariant);
    }
  });

  it("a simulation that breaks a promise is reported with its seed, its plan and a timeline that ends with the fault", () => {
    const report = reportOf(result);
    const [violation] = result.violations;
    expect(report).toContain(`seed ${result.seed}: `);
    expect(report).toContain(`! ${violation?.invariant} ${violation?.message}`);
    for (const fault of result.faults) expect(report).toContain(`"kind":"${fault.kind}"`);
  });
});

it("the plan in a report leads to the same history, to the last digit", async () => {
  for (let seed = 1; seed <= 3; seed++) {
    const result = await simulate({ seed });
    const plan = /faults: (\[[\s\S]*?\n\])/.exec(reportOf(result))?.[1] as string;
    const faults = JSON.parse(plan.replace(/,\n\]/, "]")) as Fault[];
    expect(JSON.stringify(await simulate({ seed, faults }))).toBe(JSON.stringify(result));
  }
});

it("a timeline has a lane for each client and node, which shows who holds the lock and which node hangs", async () => {
  const result = await simulate({
    seed: 1,
    nodes: 3,
    clients: 2,
    traits: { resources: ["a"], drift: "none" },
    faults: [{ kind: "hang", atMs: 5, node: 2, durationMs: 20 }],
    options: { ttlMs: 200 },
    program: async (client) => {
      if (client.index > 0) return;
      const holding = await client.acquire("a");
      await client.sleep(40);
      await holding.release();
    },
  });
  const lines = timelineOf(result, { before: Infinity }).split("\n");
  expect(lines[0]).toMatch(/ms c1 +c2 +c3 +n1 +n2 +n3/);
  const lineWith = (text: string): string => lines.find((line) => line.includes(text)) as string;
  expect(lineWith("c1: holds")).toMatch(/● .*c1: holds c1-1 a/);
  expect(lineWith("n3: resumes")).toMatch(/█ .*● +n3: resumes/);
  expect(lineWith("c1: releases")).toBeDefined();
});

it("a custom critical section runs under the lock, again and again", async () => {
  let inside = 0;
  let runs = 0;
  const { violations } = await simulate({
    seed: 3,
    faults: [],
    traits: { resources: ["a"] },
    section: async (holding, client) => {
      runs++;
      if (++inside > 1) client.violate("overlap", "two are inside");
      await client.sleep(5);
      if (holding.isHeld()) client.log("works");
      inside--;
    },
  });
  expect(violations).toEqual([]);
  expect(runs).toBeGreaterThanOrEqual(20);
});

it("a custom critical section reports what it sees", async () => {
  const { violations } = await simulate({
    seed: 3,
    section: async (_, client) => client.violate("mine", "is broken"),
  });
  expect(violations[0]).toMatchObject({ invariant: "mine", message: "is broken" });
});

describe("a section that counts outside of itself", () => {
  let seed = 0;

  /** Checks first and writes later, which is the mistake. */
  const createOptions = (): SimulationOptions => {
    let counter = 0;
    let writes = 0;
    return {
      seed,
      acquisitions: 8,
      traits: { resources: ["counter"] },
      faults: { count: 8, weights: { network: 3, pause: 4, hang: 2, partition: 2 } },
      section: async (holding, client) => {
        const read = counter;
        if (!holding.isHeld()) return;
        await client.sleep(client.settings.ttlMs / 3);
        counter = read + 1;
        if (counter !== ++writes) client.violate("lost update", `${client.id} wrote over another`);
      },
    };
  };

  // Which seeds lose an update, and only because of their faults, depends on the core's timing.
  beforeAll(async () => {
    const fails = async (options?: SimulationOptions) =>
      (await simulate({ ...createOptions(), ...options })).violations.length > 0;
    while (++seed < 50) if ((await fails()) && !(await fails({ seed, faults: [] }))) break;
  });

  it("a section that counts outside of itself is shrunk if each simulation begins with a new count", async () => {
    const result = await simulate(createOptions());
    expect(result.violations[0]?.invariant).toBe("lost update");
    const small = await shrink(createOptions, result);
    expect(small.faults.length).toBeLessThan(result.faults.length);
    expect(small.faults.length).toBeGreaterThan(0);
    const again = await simulate({ ...createOptions(), faults: small.faults });
    expect(JSON.stringify(again)).toBe(JSON.stringify(small));
  });

  it("a section that counts outside of itself is not shrunk if it goes on counting", async () => {
    const options = createOptions();
    const result = await simulate(options);
    await expect(shrink(options, result)).rejects.toThrow(
      `seed ${seed} went another way this time`,
    );
  });
});

it.each<[SimulationOptions, string]>([
  [{ seed: 0.5 }, "seed must be an integer, got 0.5"],
  [{ seed: 1, faults: [{ kind: "hung" }] as unknown as Fault[] }, "no fault of the kind hung"],
  [{ seed: 1, faults: { weights: { hung: 1 } as FaultWeights } }, "no fault of the kind hung"],
  [
    { seed: 1, nodes: 5, faults: [{ kind: "flush", atMs: 1, node: 5 }] },
    'there is no node 5 for {"kind":"flush","atMs":1,"node":5}',
  ],
  [
    {
      seed: 1,
      faults: [{ kind: "partition", atMs: 1, durationMs: 1, clients: [4], nodes: [0] }],
    },
    "there is no client 4 for",
  ],
])("a simulation refuses options that it cannot simulate: %j", async (options, message) => {
  await expect(simulate(options)).rejects.toThrow(message);
});

it("a simulation uses the timeout that the core derives from the options", async () => {
  for (let seed = 1; seed <= 2; seed++) {
    const { violations } = await simulate({ seed, options: { ttlMs: 100, nodeTimeoutMs: 200 } });
    expect(violations).toEqual([]);
  }
});

it("a simulation says so if a section waits for something outside of it", async () => {
  const section = () => new Promise<void>((resolve) => setTimeout(resolve, 5));
  const { violations } = await simulate({ seed: 7, section, options: { fencing: false } });
  expect(violations[0]?.message).toContain("did something wait for anything but the simulation?");
});
