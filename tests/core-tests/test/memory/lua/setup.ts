// What the tests of the core's scripts share. `lua/include/arguments.lua` describes the options.

export * as scripts from "../../../../../packages/core/src/lua/scripts.generated.ts";
export {
  type Argument,
  ScriptNode,
  START_MS,
} from "../../../../../packages/testing/test/script-node.ts";

export const FENCE_TTL_MS = 90_000_000;

/** The error of a script that needs the time, on a node that forbids TIME. */
export const NO_TIME = /^NOPERM TIME is not allowed in scripts$/;

/** The options of a lease that has this fencing token. */
export const fence = (token: string, ttlMs = FENCE_TTL_MS) => ["fence", token, "fenceTtl", ttlMs];

/** The options that propose a fencing token, which may differ from the node's time by 10 s. */
export const proposal = (token: string) => [...fence(token), "bound", 10_000_000];

/** The option that announces a release on the channel `freed`. */
export const PUBLISH = ["publish", "freed"];

/** The option of a caller that respects the line of waiters, but has no ticket yet. */
export const LINE = ["lines", 1];

const processId = (ticket: number) => `${ticket}`.padStart(12, "p");

/** The options of a process that waits with this ticket. */
export const waiter = (ticket: number) => [
  ...LINE,
  "waiter",
  `${ticket}`.padStart(12, "0") + processId(ticket),
];

/** The option that lets a command wake waiters, each on its `wakeChannel`. */
export const WAKE = ["wake", "wake"];

export const wakeChannel = (ticket: number) => `wake:${processId(ticket)}`;

/** Matches a reply that follows the status of the line. `reply` is a pattern. */
export const withLineStatus = (waitersAhead: number, reply: string) =>
  new RegExp(`^line ${waitersAhead}( \\d+){5} ${reply}$`);

/** Code for `intercept`: on a server whose scripts are not atomic, a rival takes a key just before the script sets it. */
export const rivalTakes = (key: string) =>
  `if command == 'SET' and key == '${key}' then redis.call('SET', key, 'rival', 'PX', 500) end`;

/** Sends a command to a node in memory, or to a real server. */
export type Send = (...command: [name: string, ...args: string[]]) => Promise<unknown>;
