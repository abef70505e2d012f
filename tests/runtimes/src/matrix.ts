import {
  conformanceCases,
  lockScenarios,
  type ScenarioContext,
  silenceCases,
} from "@redlatch/testing/conformance";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Result, runProgram, type Said } from "./run-program.ts";
import type { Runtime } from "./runtimes.ts";
import { type Servers, startBoth, type ToldServer } from "./servers.ts";

type Named = { readonly name: string };

/** The cases and scenarios that a full run has to report. */
const ALL: readonly Named[] = [...conformanceCases, ...silenceCases, ...lockScenarios];

/** The settings of the scenarios. Their limits are parts of the TTL, which a busy machine must not exceed. */
export const context: ScenarioContext = { ttlMs: 6_000, cycles: 200 };

/** Runs all cases and scenarios in a runtime, with each of the drivers. */
export function matrix(runtime: Runtime, drivers: readonly string[]): void {
  describe(runtime.name, () => {
    describe.each(drivers)("%s", (driver) => {
      reports(startBoth, (servers) => playIn(runtime, driver, servers));
    });
  });
}

/** Runs the cases and scenarios in another process. */
export async function playIn(
  runtime: Runtime,
  driver: string,
  servers: readonly ToldServer[],
  more: { readonly casesOnly?: boolean } = {},
): Promise<readonly Result[]> {
  const told = JSON.stringify({ driver, servers, context, ...more });
  const said = await runProgram(runtime, "matrix.mjs", told);
  return (JSON.parse(said) as Said).results;
}

/** Runs once, and creates a test for every case and scenario that has to be in the results. */
export function reports(
  start: () => Promise<Servers>,
  play: (servers: readonly ToldServer[]) => Promise<readonly Result[]>,
  expected: readonly Named[] = ALL,
): void {
  let servers: Servers | undefined;
  let results: readonly Result[];

  beforeAll(async () => {
    servers = await start();
    results = await play(servers.told);
  });
  afterAll(() => servers?.[Symbol.asyncDispose]());

  it.each(expected)("$name", ({ name }) => {
    const result = results.find((one) => one.name === name);
    expect(result, `${name} was not run`).toBeDefined();
    if (result?.fault) throw new Error(result.fault);
  });

  it("the program runs no other cases", () => {
    const names = (all: readonly Named[]) => all.map(({ name }) => name).sort();
    expect(names(results)).toEqual(names(expected));
  });
}
