/** Limits an attempt to connect, as a server may accept a connection and never answer. */
export const OPEN_TIMEOUT_MS = 10_000;
/** How long a command or an attempt to connect may be unanswered before another connection is tried. */
export const SILENCE_MS = 2_000;
/** How long a command may wait behind others before its server counts as silent, although it answers those. */
export const LONGEST_BACKLOG_MS = 30_000;
/** How long a connection that is in doubt gets to prove itself. */
export const GRACE_MS = 200;
/** How often holders try a node that is disconnected. They race the processes that start after a restart. */
export const RECONNECT_MS = 100;
/** How often a server is tried while holders wait until it is ready, or while it loads its data. */
export const POLL_MS = 250;
/** A connection that was not used for this long may be dead: firewalls drop it, and a frozen process misses its end. */
export const IDLE_MS = 30_000;
