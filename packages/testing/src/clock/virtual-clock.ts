import type { Clock } from "@redlatch/core";
import { flushMicrotasks } from "./flush-microtasks.ts";
import { type Timer, TimerHeap } from "./timer-heap.ts";

/** Options of {@link virtualClock}. */
export interface VirtualClockOptions {
  /**
   * Wall-clock time at the start, in milliseconds since the epoch.
   * @defaultValue 1_735_689_600_000 (2025-01-01T00:00:00Z)
   */
  readonly startWallMs?: number | undefined;
}

const NEW_YEAR_2025_MS = 1_735_689_600_000;

/** Shorter delays could be lost in rounding. Code that waits again for the rest would then never end. */
const SHORTEST_DELAY_MS = 0.001;

/** A clock that only moves when it is told to. See {@link virtualClock}. */
export class VirtualClock implements Clock {
  readonly #timers: TimerHeap = new TimerHeap();
  #nowMs = 0;
  /** Wall-clock time minus monotonic time. */
  #wallOffsetMs: number;
  #timersMade = 0;

  constructor(startWallMs: number) {
    this.#wallOffsetMs = startWallMs;
  }

  /** Monotonic time in milliseconds since the clock was created, as {@link advanceTo} takes it. */
  get now(): number {
    return this.#nowMs;
  }

  /** The number of waiting timers, including those in the background. */
  get pendingTimers(): number {
    return this.#timers.size;
  }

  /** The number of waiting timers that would keep a process alive. */
  get foregroundTimers(): number {
    return [...this.#timers].filter(({ background }) => !background).length;
  }

  /** When the next timer is due, in the time of {@link now}. Undefined if none is waiting. */
  get nextTimerAtMs(): number | undefined {
    return this.#timers.first()?.atMs;
  }

  monotonicMs(): number {
    return this.#nowMs;
  }

  wallMs(): number {
    return this.#nowMs + this.#wallOffsetMs;
  }

  after(delayMs: number, callback: () => void, background = false): () => void {
    const timer: Timer = {
      // Like setTimeout, anything that is not a positive number means no delay.
      atMs: this.#nowMs + (delayMs > 0 ? Math.max(delayMs, SHORTEST_DELAY_MS) : 0),
      order: this.#timersMade++,
      background,
      callback,
      index: -1,
    };
    this.#timers.add(timer);
    return () => {
      this.#timers.remove(timer);
    };
  }

  /**
   * Lets `ms` milliseconds pass. Runs the timers that become due, in order and each at its own time. Lets all promises
   * settle before the first timer, between timers and after the last one.
   *
   * @throws RangeError if `ms` is negative or not a number. Errors that callbacks of timers throw.
   */
  async advance(ms: number): Promise<void> {
    await this.advanceTo(this.#nowMs + duration(ms));
  }

  /** Advances to a time in the time of {@link now}. If that has passed, only lets promises settle. */
  async advanceTo(atMs: number): Promise<void> {
    await flushMicrotasks();
    while ((this.nextTimerAtMs ?? Number.POSITIVE_INFINITY) <= atMs && this.runNext()) {
      await flushMicrotasks();
    }
    this.#nowMs = Math.max(this.#nowMs, atMs);
    await flushMicrotasks();
  }

  /**
   * Advances from timer to timer until the promise settles, and returns its result.
   *
   * @throws Error if it has not settled within `withinMs` (no limit by default), or cannot settle because no timer is
   * left.
   */
  async runUntil<T>(promise: Promise<T>, withinMs: number = Number.POSITIVE_INFINITY): Promise<T> {
    let isSettled = false;
    const settled = () => {
      isSettled = true;
    };
    promise.then(settled, settled);
    const endMs = this.#nowMs + withinMs;
    for (await flushMicrotasks(); !isSettled; await flushMicrotasks()) {
      const atMs = this.nextTimerAtMs ?? Number.POSITIVE_INFINITY;
      if (atMs > endMs || atMs === Number.POSITIVE_INFINITY) {
        const why = atMs > endMs ? `within ${withinMs} ms` : "and no timer is left that could help";
        throw new Error(`the promise has not settled ${why} (virtual time ${this.#nowMs} ms)`);
      }
      this.runNext();
    }
    return promise;
  }

  /**
   * Moves to the next timer and runs it synchronously, without letting promises settle. For simulators.
   *
   * @returns False if no timer is waiting.
   */
  runNext(): boolean {
    const timer = this.#timers.first();
    if (!timer || timer.atMs === Number.POSITIVE_INFINITY) {
      return false;
    }
    this.#timers.remove(timer);
    // A timer that became due while the clock was frozen runs late.
    this.#nowMs = Math.max(this.#nowMs, timer.atMs);
    timer.callback();
    return true;
  }

  /** Lets all promises settle, without letting time pass. */
  settle(): Promise<void> {
    return flushMicrotasks();
  }

  /** Sets the wall clock forward, or back if `ms` is negative. Timers and monotonic time do not change. */
  jumpWall(ms: number): void {
    this.#wallOffsetMs += ms;
  }

  /**
   * Simulates a machine that sleeps for `ms`. The wall clock continues and the monotonic clock stands still, so timers
   * are late by `ms`.
   */
  suspend(ms: number): void {
    this.#wallOffsetMs += duration(ms);
  }

  /**
   * Simulates a process that is paused for `ms`, for example by SIGSTOP or garbage collection. Both clocks continue.
   * Timers that become due run at the next {@link advance} or {@link runNext}.
   */
  freeze(ms: number): void {
    this.#nowMs += duration(ms);
  }
}

/**
 * Creates a clock for the core's option `clock` and for {@link memoryNode}. Time passes only when you tell it to, so a
 * test of an hour takes a millisecond and is the same every time.
 *
 * It does not wait for promises that depend on real input or output.
 *
 * @example
 * ```ts
 * import { Redlock } from "@redlatch/core";
 * import { memoryNode, virtualClock } from "@redlatch/testing";
 *
 * const clock = virtualClock();
 * const nodes = [1, 2, 3].map(() => memoryNode({ clock }));
 * const redlock = new Redlock(nodes, { clock });
 * const lease = await clock.runUntil(redlock.acquire("invoice:42", { ttlMs: 10_000 }));
 * await clock.advance(10_000);
 * console.log(lease.isHeld()); // false
 * ```
 */
export function virtualClock(options: VirtualClockOptions = {}): VirtualClock {
  return new VirtualClock(options.startWallMs ?? NEW_YEAR_2025_MS);
}

function duration(ms: number): number {
  if (!(ms >= 0)) {
    throw new RangeError(`ms must be a number of milliseconds >= 0, got ${ms}`);
  }
  return ms;
}
