import { readFileSync } from "node:fs";
import { restServer, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { bundle, startMiniflare, worker } from "./workerd.ts";

// What "Clocks in Cloudflare Workers" in docs/serverless/README.md says, with a model of those clocks.

const page = readFileSync(new URL("../../../docs/serverless/README.md", import.meta.url), "utf8");
const ADVICE = /For (\d+) seconds of computation, pass `\{ nodeTimeoutMs: (\S+), ttlMs: (\S+) \}`/;
const [seconds, nodeTimeoutMs, ttlMs] = ADVICE.exec(page.replaceAll("\n", " "))!
  .slice(1)
  .map((number) => Number(number.replaceAll("_", ""))) as [number, number, number];

/** Runs a scenario of `workers/computing.ts` in a new Worker. */
async function runScenario(scenario: string, computeMs: number, options = {}): Promise<unknown> {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const database = await restServer(pool.servers[0]!);
  onTestFinished(() => database.stop());
  const miniflare = startMiniflare({
    ...worker(await bundle("computing.ts")),
    bindings: {
      DATABASE: { url: database.url, token: database.token },
      SCENARIO: scenario,
      COMPUTE_MS: computeMs,
      OPTIONS: options,
    },
  });
  onTestFinished(() => miniflare.dispose());
  return (await fetch(await miniflare.ready)).json();
}

it("a lease that expired during a Worker's computation looks held even after a timer, and using does not throw", async () => {
  const outcome = await runScenario("before a timer and isHeld", 3_500, { ttlMs: 3_000 });
  expect(outcome).toHaveProperty("result", true);
});

it("a Worker's late clock makes a new lease shorter, and remainingMs does not count a computation", async () => {
  const options = { ttlMs: 60_000, nodeTimeoutMs: 10_000 };
  expect(await runScenario("before and after acquire", 1_000, options)).toHaveProperty("result", {
    lastsMs: expect.toSatisfy((ms: number) => ms > 0 && ms < options.ttlMs - 1_000),
    elapsedMs: 0,
  });
});

it.each([
  ["before tryUsing", 2_500],
  ["before extend", 2_500],
])(
  "with the default timeout, a Worker's long computation %s fails the call although Redis is healthy",
  async (scenario, computeMs) => {
    expect(await runScenario(scenario, computeMs)).toHaveProperty("result", "QUORUM_UNREACHABLE");
  },
);

it("with the default timeout, a Worker's computation can use up all attempts of once to store its result", async () => {
  expect(await runScenario("inside once", 5_500)).toHaveProperty("result", "RESULT_NOT_STORED");
});

it.each([
  ["before using", 1_500],
  ["while an extension is due", 2_000],
  ["inside tryUsing", 3_000],
  ["inside once", 1_500],
])(
  "with the default timeout, a Worker's long computation %s causes a needless warning",
  async (scenario, computeMs) => {
    expect(await runScenario(scenario, computeMs)).toEqual({
      result: true,
      warnings: expect.arrayContaining([expect.stringContaining("no answer within")]),
    });
  },
);

it.each([
  "before tryUsing",
  "before using",
  "before inspect",
  "before extend",
  "while an extension is due",
  "inside tryUsing",
  "inside once",
])(
  "with the manual's options, a Worker's long computation %s causes no error or warning",
  async (scenario) => {
    const outcome = await runScenario(scenario, seconds * 1_000, { nodeTimeoutMs, ttlMs });
    expect(outcome).toEqual({ result: true, warnings: [] });
  },
);
