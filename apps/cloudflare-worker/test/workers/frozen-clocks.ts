// A local workerd has running clocks. This module gives a Worker those of Cloudflare, as `IoContext::now` and
// `TimerChannel` in workerd's source describe them:
//
// - The clocks advance only when a timer fires or a response arrives, and never past the next timer's due time.
// - A timer counts from the time on the clocks, so after a computation it can already be due when it is set.

interface Timer {
  readonly id: number;
  readonly dueMs: number;
  readonly callback: () => void;
}

export const realNow = Date.now.bind(Date);
const realFetch = fetch;
const realSetTimeout = setTimeout;
const realClearTimeout = clearTimeout;

/** Replaces the clocks and timers of the whole isolate, which must therefore serve only one request. */
export function freezeClocks(): void {
  let shownMs = realNow();
  /** Sorted by due time. */
  let timers: Timer[] = [];
  let lastId = 0;
  let realTimer: number | null = null;
  const getNextDueMs = () => timers[0]?.dueMs ?? Infinity;

  function setTimers(pending: Timer[]): void {
    timers = pending.toSorted((one, other) => one.dueMs - other.dueMs);
    realClearTimeout(realTimer);
    const [next] = timers;
    if (!next) return;
    realTimer = realSetTimeout(() => {
      shownMs = next.dueMs;
      setTimers(timers.slice(1));
      next.callback();
    }, next.dueMs - realNow());
  }

  Date.now = () => shownMs;
  performance.now = () => shownMs;
  globalThis.setTimeout = ((callback: () => void, delayMs = 0) => {
    const id = ++lastId;
    setTimers([...timers, { id, dueMs: shownMs + Math.max(0, delayMs), callback }]);
    return id;
  }) as typeof setTimeout;
  globalThis.clearTimeout = (id) => setTimers(timers.filter((timer) => timer.id !== id));
  globalThis.fetch = async (...request: Parameters<typeof fetch>) => {
    const sentMs = realNow();
    try {
      return await realFetch(...request);
    } finally {
      // Timers that were already due fire before a distant server responds. A local one would race with them.
      while (getNextDueMs() < sentMs) await scheduler.wait(1);
      shownMs = Math.max(shownMs, Math.min(realNow(), getNextDueMs()));
    }
  };
}

/** Blocks the isolate for `ms` of real time. */
export function compute(ms: number): void {
  const endMs = realNow() + ms;
  while (realNow() < endMs);
}
