/** Longer delays overflow a 32-bit timer and would fire at once. */
export const LONGEST_DELAY_MS: number = 2 ** 31 - 1;

/** How long to wait for commands whose answer decides nothing, in milliseconds. Servers that hang never answer. */
export const BACKGROUND_MS = 1_000;

/** Starts a timer. One of more than 24 days fires earlier. */
export const startTimer = (callback: () => void, delayMs: number): NodeJS.Timeout =>
  setTimeout(callback, Math.min(Math.max(0, delayMs || 0), LONGEST_DELAY_MS));

export const sleep = (delayMs: number): Promise<void> =>
  new Promise((resolve) => startTimer(resolve, delayMs));

// Read only once: a test with fake timers expects a free lock without advancing them.
const { setImmediate = setTimeout } = globalThis;

/** Resolves when the process has read the replies that have arrived. */
export const readReplies = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/**
 * Divides an interval into equal parts of at most `longestMs`. A lock that is renewed after each part is also renewed
 * whenever the replaced package would do so, and survives the same outages.
 */
export const subdivide = (intervalMs: number, longestMs: number): number =>
  intervalMs / Math.ceil(intervalMs / longestMs);
