import type { ConformanceCase } from "./conformance/case.ts";
import { abortingCases } from "./conformance/cases/aborting.ts";
import { errorCases } from "./conformance/cases/errors.ts";
import { keyCases } from "./conformance/cases/keys.ts";
import { loadCases } from "./conformance/cases/load.ts";
import { lostConnectionCase } from "./conformance/cases/lost-connection.ts";
import { lostReplyCases } from "./conformance/cases/lost-replies.ts";
import { replyCases } from "./conformance/cases/replies.ts";
import { scriptCases } from "./conformance/cases/scripts.ts";
import { silentServerCases } from "./conformance/cases/silence.ts";
import { subscriptionCases } from "./conformance/cases/subscriptions.ts";
import { textCases } from "./conformance/cases/texts.ts";
import { runBesideOthers } from "./conformance/run-alone.ts";
import type { LockScenario } from "./conformance/scenario.ts";
import { endingScenarios } from "./conformance/scenarios/endings.ts";
import { exclusionScenarios } from "./conformance/scenarios/exclusion.ts";
import { fencingScenarios } from "./conformance/scenarios/fencing.ts";
import { leaseScenarios } from "./conformance/scenarios/leases.ts";
import { sharingScenarios } from "./conformance/scenarios/sharing.ts";

export type { ConformanceCase, ConformanceContext } from "./conformance/case.ts";
export type { LockScenario, ScenarioContext } from "./conformance/scenario.ts";

/**
 * Test cases for the node of any driver, for any test runner. Each case sends real commands to one real server, with
 * unique keys, and deletes them. One case ends the node's connection, if it is an ordered node of `supervisedNode` or of
 * an adapter. With a distant server, a case can take longer than the 5 seconds that vitest and Bun allow by default.
 *
 * @example
 * ```ts
 * import { test } from "node:test";
 * import { defineNode } from "@redlatch/core";
 * import { conformanceCases } from "@redlatch/testing/conformance";
 *
 * declare const driver: { send(command: string[]): Promise<unknown> };
 * const node = defineNode("redis-a", (command) => driver.send(command));
 * for (const { name, run } of conformanceCases) test(name, { timeout: 120_000 }, () => run(node));
 * ```
 */
export const conformanceCases: readonly ConformanceCase[] = [
  ...replyCases,
  ...scriptCases,
  ...textCases,
  ...keyCases,
  ...errorCases,
  ...abortingCases,
  ...lostReplyCases,
  ...loadCases,
  ...subscriptionCases,
]
  .map(scheduleCase)
  .concat(lostConnectionCase);

/**
 * Test cases for a node whose server does not answer. They need a context that can silence the server, for example by
 * `CLIENT PAUSE`, and disturb all other users of that server. On a Cluster, the context has to silence every master.
 */
export const silenceCases: readonly ConformanceCase[] = silentServerCases.map(scheduleCase);

/**
 * Test cases for locks over several nodes: exclusion, extension, hand-over, loss, abort, close, semaphores and readers.
 * They use unique resources, so they may run at the same time. With a distant server, lower `cycles` and raise your test
 * runner's timeout.
 *
 * @example
 * ```ts
 * import type { RedisNode } from "@redlatch/core";
 * import { lockScenarios } from "@redlatch/testing/conformance";
 *
 * declare const nodes: RedisNode[];
 * await Promise.all(lockScenarios.map(({ run }) => run(nodes, { cycles: 200 })));
 * ```
 */
export const lockScenarios: readonly LockScenario[] = [
  ...exclusionScenarios,
  ...leaseScenarios,
  ...fencingScenarios,
  ...sharingScenarios,
  ...endingScenarios,
].map(scheduleScenario);

function scheduleCase({ name, run }: ConformanceCase): ConformanceCase {
  return { name, run: (node, context) => runBesideOthers([node], () => run(node, context)) };
}

function scheduleScenario({ name, run }: LockScenario): LockScenario {
  return { name, run: (nodes, context) => runBesideOthers(nodes, () => run(nodes, context)) };
}
