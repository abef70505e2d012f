import type { Scenario } from "../scenario.ts";
import { bundle } from "./bundle.ts";
import { contention } from "./contention.ts";
import { deadServer } from "./dead-server.ts";
import { elections } from "./elections.ts";
import { faults } from "./faults.ts";
import { handOver } from "./hand-over.ts";
import { replicas } from "./replicas.ts";
import { safety } from "./safety.ts";
import { scaleLeases } from "./scale-leases.ts";
import { stall } from "./stall.ts";
import { usage } from "./usage.ts";

/** The scenarios of docs/why/comparison.md. They run by default. */
export const pageScenarios: readonly Scenario[] = [
  contention,
  handOver,
  faults,
  usage,
  scaleLeases,
  stall,
  deadServer,
  bundle,
];

/** What features of Redlatch cost. These run only if `--only` names them. */
export const otherScenarios: readonly Scenario[] = [safety, replicas, elections];
