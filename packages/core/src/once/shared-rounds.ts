import type { Engine } from "../acquire/engine.ts";
import { type FeatureState, getFeatureState } from "../api/feature-state.ts";
import type { RedlockError } from "../base/errors.ts";
import type { Records, ResultRecord } from "./records.ts";
import { SlowCommandTimer } from "./slow-command-timer.ts";

/** What a call has found on a majority of the nodes. */
export type Finding = Pick<ResultRecord, "payload" | "untilMs">;

/** An attempt that one call makes for several calls whose time is over. */
export interface LastAttempt {
  /** How many calls had begun before it. */
  readonly begun: number;
  /** Resolves at its end, with its error if the nodes have denied it. If it is slow, resolves earlier. */
  readonly refusal: Promise<RedlockError | undefined>;
}

/** The running calls of `once`, or of `forget`, for one key. */
interface Group {
  running: number;
  /** How many calls have begun. Two calls can begin at the same time by the clock, but not by this count. */
  begun: number;
  /** What a call has found, and how many calls had begun before that call first asked the nodes. */
  shared?: { readonly finding: Finding; readonly begun: number };
  /** What the call that has asked most recently has seen. */
  latestRecords?: Records;
  lastAttempt?: LastAttempt | undefined;
  slowCommandTimer?: SlowCommandTimer;
}

/** The groups by their names. */
const GROUPS: FeatureState<Map<string, Group>> = { name: "once groups", create: () => new Map() };

/**
 * What one call learns from the other calls of its group. They wait in the local queue, and only the first one asks the
 * nodes. When the turn of a call comes, it accepts what another call has found without a command, if all rounds of that
 * call were sent after this one began. An earlier round may have missed what another process has stored.
 */
export class SharedRounds {
  readonly slowCommandTimer: SlowCommandTimer;
  readonly #groups: Map<string, Group>;
  readonly #name: string;
  readonly #group: Group;
  /** This call's place in the count `begun`, from 1. */
  readonly #number: number;
  /** How many calls had begun when this one first asked the nodes. */
  #begunAtAsking: number | undefined;
  #accepted: Finding | undefined;

  /** Joins the group with this name, until `leave` is called. */
  constructor(engine: Engine, name: string) {
    this.#groups = getFeatureState(engine, GROUPS);
    this.#name = name;
    this.#group = this.#groups.getOrInsertComputed(name, () => ({ running: 0, begun: 0 }));
    this.#group.slowCommandTimer ??= new SlowCommandTimer(engine);
    this.slowCommandTimer = this.#group.slowCommandTimer;
    this.#group.running++;
    this.#number = ++this.#group.begun;
  }

  leave(): void {
    if (--this.#group.running === 0) this.#groups.delete(this.#name);
  }

  /** Whether this call has asked the nodes itself. */
  get hasAsked(): boolean {
    return this.#begunAtAsking !== undefined;
  }

  get latestRecords(): Records | undefined {
    return this.#group.latestRecords;
  }

  /** Call it before each command whose answer goes into `records`. */
  noteAsking(records: Records): void {
    this.#begunAtAsking ??= this.#group.begun;
    this.#group.latestRecords = records;
  }

  /** Gives the other calls what this one has found, unless they have something from later rounds. */
  share(finding: Finding): void {
    const begun = this.#begunAtAsking ?? 0;
    if (begun >= (this.#group.shared?.begun ?? 0)) this.#group.shared = { finding, begun };
  }

  /** What another call has found, if this one may rely on it and can use it. Later calls return the same. */
  accept(isUsable: (finding: Finding) => boolean): Finding | undefined {
    const { shared } = this.#group;
    if (shared && this.beganBefore(shared) && isUsable(shared.finding))
      this.#accepted ??= shared.finding;
    return this.#accepted;
  }

  beganBefore(rounds: { readonly begun: number }): boolean {
    return this.#number <= rounds.begun;
  }

  /** The last attempt that is in progress. There is one at a time. */
  get lastAttempt(): LastAttempt | undefined {
    return this.#group.lastAttempt;
  }

  /** Lets other calls wait for this call's last attempt. `refusal` must not reject. */
  shareLastAttempt(refusal: LastAttempt["refusal"]): void {
    const group = this.#group;
    group.lastAttempt = {
      begun: group.begun,
      refusal: refusal.finally(() => {
        group.lastAttempt = undefined;
      }),
    };
  }
}
