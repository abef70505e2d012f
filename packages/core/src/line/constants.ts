/* The times of a waiter in the line, in milliseconds. Those of the nodes are in `lua/include/line.lua`. */

export { FREE_MS, LONGEST_VISIT_MS } from "../lua/scripts.generated.ts";

/** A waiter may be late by this time and two round trips before it is passed. That covers a garbage collection. */
export const SLACK_MS = 100;

/** A waiter that is told of releases waits at least this long. It only visits in case a message was lost. */
export const SUBSCRIBER_VISIT_MS = 10;

/** The same while others are ahead of it. With holds of 2 ms, that saves an eighth of all commands. */
export const LATER_SUBSCRIBER_VISIT_MS = 25;

/** A first waiter that expects a wake-up and visits at least this often does not subscribe to the lock's channel. */
export const SHORT_DELAY_MS = 50;

/** The `retryDelayMs` for which the nodes calculate their delays. */
export const USUAL_RETRY_DELAY_MS = 100;
