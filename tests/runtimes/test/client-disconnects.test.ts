import { beforeAll, expect, it } from "vitest";
import { buildProgram } from "../../core-tests/test/docs/run-block.ts";
import { runProgram } from "../src/run-program.ts";
import { node } from "../src/runtimes.ts";

const advice = await buildProgram("packages/core/src/base/options.ts", "abort-on-disconnect.ts");

type Outcomes = Record<string, unknown>;

let results: { Express: Outcomes; Fastify: Outcomes };
beforeAll(async () => {
  results = JSON.parse(await runProgram(node, "client-disconnects.mjs", advice.href));
});

it.each(["Express", "Fastify"] as const)(
  "in %s, the signal in the JSDoc's example aborts the call of a POST if and only if its client disconnects",
  (framework) => {
    expect(results[framework]).toMatchObject({
      ordinary: "served",
      answersEarly: "served",
      leavesInMiddleware: "AbortError before the work",
      leavesWhileWaiting: "AbortError before the work",
      leavesWhileHolding: "AbortError during the work",
      repeated: Array(10).fill({ outcome: "served", isKeptAlive: true }),
    });
  },
);
