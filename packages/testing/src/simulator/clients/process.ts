import type { Random } from "@redlatch/core";
import type { Chance } from "../random.ts";
import type { Turns, World } from "../world.ts";
import { ClientClock, type ClockSettings } from "./client-clock.ts";

interface Delivery {
  readonly isTimer: boolean;
  readonly run: () => void;
}

/** The process of a client. Its code runs in turns, and it can be paused or end. */
export class Process implements Turns {
  readonly id: string;
  readonly clock: ClientClock;
  readonly random: Random;
  /** Called after each turn. */
  onTurnEnd: () => void = () => {};
  readonly #world: World;
  readonly #tokens = new Map<string, number>();
  /** Tokens that no node was sent yet. */
  readonly #unsentTokens = new Set<string>();
  #state: "running" | "still" | "ended" = "running";
  #backlog: Delivery[] = [];
  #stillSinceMs = 0;
  #stillMs = 0;
  #lastStillEndMs = 0;
  /** When its wall clock was last set, in true time. */
  lastJumpMs: number = -Infinity;
  /** When one of its connections last found another server, in true time. */
  lastNoticeMs: number = -Infinity;
  #endedMs = Infinity;
  /** When it began, by its monotonic clock. */
  readonly startedMs: number;

  constructor(world: World, id: string, clockSettings: ClockSettings, chance: Chance) {
    this.#world = world;
    this.id = id;
    this.clock = new ClientClock(world, clockSettings, {
      touch: () => this.touch(),
      fire: (run) => this.#deliver({ isTimer: true, run }),
      latenessMs: () => chance.uniform() * MAX_LATENESS_MS,
    });
    this.startedMs = this.clock.monotonicNowMs();
    let tokens = 0;
    this.random = {
      uniform: () => chance.uniform(),
      token: () => {
        const token = `${id}-${++tokens}`;
        this.#tokens.set(token, world.nowMs);
        this.#unsentTokens.add(token);
        return token;
      },
    };
  }

  get state(): "running" | "still" | "ended" {
    return this.#state;
  }

  /** When its last pause ended, in true time. */
  get lastStillEndMs(): number {
    return this.#state === "still" ? Infinity : this.#lastStillEndMs;
  }

  /** When it has done what waited during its last pause, after up to three timers, in true time. */
  get caughtUpMs(): number {
    return this.lastStillEndMs + 3 * MAX_LATENESS_MS;
  }

  /** When it ended or closed its Redlock, in true time. Infinity while it runs. */
  get endedMs(): number {
    return this.#endedMs;
  }

  /** How long its code could run until now, in milliseconds of its monotonic clock. */
  get ranMs(): number {
    const now = this.clock.monotonicNowMs();
    return now - this.#stillMs - (this.#state === "still" ? now - this.#stillSinceMs : 0);
  }

  /** Whether it has begun an attempt of which no node was sent anything yet. */
  get hasUnsentAttempt(): boolean {
    return this.#unsentTokens.size > 0;
  }

  /** Notes that the process sends the first command with a token. Returns when it created the token. */
  sendToken(token: string): number | undefined {
    this.#unsentTokens.delete(token);
    return this.#tokens.get(token);
  }

  /** Notes that code of this process is running. */
  touch(): void {
    this.#world.touch(this);
  }

  /** Runs something in a turn: now, or when a pause has ended. */
  deliver(run: () => void): void {
    this.#deliver({ isTimer: false, run });
  }

  /** Pauses the process. Everything waits. */
  pause(): void {
    if (this.#state !== "running") return;
    this.#state = "still";
    this.#stillSinceMs = this.clock.monotonicNowMs();
    this.#world.log(this.id, "stands still");
  }

  /** Lets its code compute for `ms` within a turn. Everything else waits. */
  block(ms: number): void {
    const sinceMs = this.clock.monotonicNowMs();
    this.#world.nowMs += ms;
    this.#stillMs += this.clock.monotonicNowMs() - sinceMs;
    this.#lastStillEndMs = this.#world.nowMs;
    this.#world.log(this.id, "has blocked its event loop for", ms);
  }

  /** Ends a pause. Runs what has waited: first timers, as in an event loop, or first replies. */
  resume(repliesFirst = false): void {
    if (this.#state !== "still") return;
    this.#state = "running";
    this.#lastStillEndMs = this.#world.nowMs;
    this.#stillMs += this.clock.monotonicNowMs() - this.#stillSinceMs;
    this.#world.log(this.id, "goes on");
    const backlog = this.#backlog;
    this.#backlog = [];
    const isFirst = (delivery: Delivery): boolean => delivery.isTimer !== repliesFirst;
    const inOrder = [...backlog.filter(isFirst), ...backlog.filter((each) => !isFirst(each))];
    for (const delivery of inOrder) {
      this.#world.at(this.#world.nowMs, () => this.#deliver(delivery));
    }
  }

  /** It has closed its Redlock, which no longer does anything for its locks. */
  retire(): void {
    this.#endedMs = Math.min(this.#endedMs, this.#world.nowMs);
  }

  /** Ends the process. */
  end(): void {
    this.retire();
    this.#state = "ended";
    this.#backlog = [];
  }

  afterTurn(): void {
    this.onTurnEnd();
  }

  #deliver(delivery: Delivery): void {
    if (this.#state === "ended") return;
    if (this.#state === "still") this.#backlog.push(delivery);
    else this.#world.take(this, delivery.run);
  }
}

/** How late a timer may be without a fault. */
export const MAX_LATENESS_MS = 0.5;
