import { describe, expect, it } from "vitest";
import { runProgram } from "../src/run-program.ts";
import { bun, deno, node } from "../src/runtimes.ts";
import { startBoth } from "../src/servers.ts";
import { tested, testedSupervisedNodes } from "../src/tested.ts";
import { runWorker } from "../src/worker.ts";

// `redlatch` runs all cases and scenarios. The scoped packages have the same sources, but another tool builds them.

const EXCLUDED_UNTIL_RELEASE = { meanwhile: { ran: false }, afterwards: "locked" };

describe.each([
  { runtime: node, drivers: [...tested.Node, testedSupervisedNodes.Node] },
  { runtime: deno, drivers: tested.Deno },
  { runtime: bun, drivers: [...tested.Bun, testedSupervisedNodes.Bun] },
])("$runtime.name", ({ runtime, drivers }) => {
  it.each(drivers)("the scoped packages take a lock over %s", async (driver) => {
    await using servers = await startBoth(1);
    const told = JSON.stringify({ driver, servers: servers.told });
    const said = await runProgram(runtime, "scoped/one-lock.mjs", told);
    expect(JSON.parse(said)).toMatchObject(EXCLUDED_UNTIL_RELEASE);
  });
});

describe.each([
  { nodejsCompat: true, drivers: tested["workerd with `nodejs_compat`"] },
  { nodejsCompat: false, drivers: tested["workerd without it"] },
])("workerd, nodejs_compat: $nodejsCompat", ({ nodejsCompat, drivers }) => {
  it.each(drivers)("the scoped packages take a lock over %s", async (driver) => {
    await using servers = await startBoth(1);
    const options = { program: "scoped/one-lock-worker.mjs", driver, nodejsCompat };
    const results = await runWorker(options, { servers: servers.told });
    expect(results).toMatchObject(EXCLUDED_UNTIL_RELEASE);
  });
});
