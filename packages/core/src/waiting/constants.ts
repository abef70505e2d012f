/* The times and limits of waiting. Times are in milliseconds. */

/** The longest pause between two visits to the line. Crashed waiters leave a lock idle for this time and their slack. */
export const LONGEST_VISIT_MS = 1_500;

/** A waiter may be late by this time and two round trips before it is passed. That covers a garbage collection. */
export const SLACK_MS = 100;

/** A line expires this long after its last change. It outlives every pause, and remembers its pace between waiters. */
export const LINE_TTL_MS = 5_000;

/** How many waiters a node stores, as each visit reads them all. Later ones keep their tickets and get in later. */
export const LINE_LENGTH = 128;

/**
 * Until a line knows its pace, its first waiter pauses at least this long, or twice as long if it is alone. Each
 * further one pauses a quarter more. Too low a guess costs a few visits, and too high a one leaves the lock idle.
 */
export const FIRST_VISIT_MS = 25;

/** The slowest pace that a line concludes from one unreported hold. Often that long hold is why there is a line at all. */
export const FIRST_PACE_MS = 100;

/** Beyond this pace all waiters take the longest pause anyway. The limit keeps a pace within its field of the line. */
export const SLOWEST_PACE_MS = 12_000;

/** The first waiter comes this often during a usual hold, and half as often if it is alone. Polling costs half a pause. */
export const VISITS_PER_HOLD = 8;

/** The others come after this part of their expected wait, so that they are rarely late. */
export const EARLY = 0.75;

/** A waiter that is told of releases pauses at least this long. It only visits in case a message was lost. */
export const SUBSCRIBER_VISIT_MS = 10;

/** The same while others are ahead of it. With holds of 2 ms, that saves an eighth of all commands. */
export const LATER_SUBSCRIBER_VISIT_MS = 25;

/** A first waiter that expects a call and visits at least this often does not subscribe to the lock's channel. */
export const SHORT_PAUSE_MS = 50;

/** The `retryDelayMs` for which the nodes calculate their delays. */
export const USUAL_RETRY_DELAY_MS = 100;

/** With `freeShare`, a lock stays free this long at a time: the usual retry delay of other libraries. */
export const FREE_MS = 200;

/** How long a subscription outlives its last listener. Under contention the next one comes soon. */
export const LINGER_MS = 1_000;

/** It ends sooner after this many releases that nobody has listened to. They cost about as much as subscribing again. */
export const UNHEARD_RELEASES = 4;
