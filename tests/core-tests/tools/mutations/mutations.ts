import type { Mutation } from "./mutation.ts";
import { ACQUIRING } from "./rules/acquiring.ts";
import { CLEARING_UP } from "./rules/clearing-up.ts";
import { ELECTING } from "./rules/electing.ts";
import { EXTENDING } from "./rules/extending.ts";
import { FENCING } from "./rules/fencing.ts";
import { HEARTBEAT } from "./rules/heartbeat.ts";
import { LOSING } from "./rules/losing.ts";
import { LOST_KEYS } from "./rules/lost-keys.ts";
import { RESTART_GUARD } from "./rules/restart-guard.ts";
import { RESULTS } from "./rules/results.ts";
import { SERVER_CHECK } from "./rules/server-check.ts";
import { SHARING } from "./rules/sharing.ts";
import { WAITING } from "./rules/waiting.ts";

/** All rules that are switched off, one at a time. */
export const MUTATIONS: readonly Mutation[] = [
  ...ACQUIRING,
  ...CLEARING_UP,
  ...ELECTING,
  ...EXTENDING,
  ...FENCING,
  ...HEARTBEAT,
  ...LOSING,
  ...LOST_KEYS,
  ...RESTART_GUARD,
  ...RESULTS,
  ...SERVER_CHECK,
  ...SHARING,
  ...WAITING,
];
