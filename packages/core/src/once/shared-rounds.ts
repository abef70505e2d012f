import type { Engine } from "../acquire/engine.ts";
import type { RedlockError } from "../base/errors.ts";
import type { Records, ResultRecord } from "./records.ts";

/** An attempt that one call makes for several calls whose time is over. */
export interface LastAttempt {
  /** How many calls had begun before it. */
  readonly begun: number;
  /** Resolves at its end, with its error if the nodes have refused it. */
  readonly refusal: Promise<RedlockError | undefined>;
}

/** The running calls of `once` for one key. */
interface Group {
  running: number;
  /** How many calls have begun. Two calls can begin at the same time by the clock, but not by this count. */
  begun: number;
  /** A result that a call has found, and how many calls had begun before that call first asked the nodes. */
  found?: { readonly result: ResultRecord; readonly begun: number };
  /** What the call that has asked most recently has seen. */
  latestRecords?: Records;
  lastAttempt?: LastAttempt | undefined;
}

/** In a Worker each call has an engine of its own, so it shares nothing. */
const groupsByEngine = /* @__PURE__ */ new WeakMap<Engine, Map<string, Group>>();

/**
 * What one call of `once` learns from the other calls for its key. They wait in the local queue, and only the first one
 * asks the nodes. When the turn of a call comes, it accepts the result of another call without a command, if all
 * rounds of that call were sent after this one began. An earlier round may have missed a `forget` of another process.
 */
export class SharedRounds {
  readonly #groups: Map<string, Group>;
  readonly #key: string;
  readonly #group: Group;
  readonly #records: Records;
  /** This call's place in the count `begun`, from 1. */
  readonly #number: number;
  /** How many calls had begun when this one first asked the nodes. */
  #begunAtAsking: number | undefined;
  #result: ResultRecord | undefined;

  /** Joins the calls for `key`, until `leave` is called. */
  constructor(engine: Engine, key: string, records: Records) {
    this.#groups = groupsByEngine.get(engine) ?? new Map();
    groupsByEngine.set(engine, this.#groups);
    this.#key = key;
    this.#group = this.#groups.get(key) ?? { running: 0, begun: 0 };
    this.#groups.set(key, this.#group);
    this.#records = records;
    this.#group.running++;
    this.#number = ++this.#group.begun;
  }

  leave(): void {
    if (--this.#group.running === 0) this.#groups.delete(this.#key);
  }

  /** Whether this call has asked the nodes itself. */
  get hasAsked(): boolean {
    return this.#begunAtAsking !== undefined;
  }

  /** Call it before each command that reads a record. */
  noteAsking(): void {
    this.#begunAtAsking ??= this.#group.begun;
    this.#group.latestRecords = this.#records;
  }

  /** The result that this call may return. If its own rounds have found one, the other calls get that, too. */
  findResult(): ResultRecord | undefined {
    this.#result ??= this.#shareOwnResult() ?? this.#acceptSharedResult();
    return this.#result;
  }

  /** Whether the newest record is a result. If no majority has it yet, the next holder of the lock stores it again. */
  get expectsResult(): boolean {
    const records = this.hasAsked ? this.#records : this.#group.latestRecords;
    return this.#records.isResult(records?.newest);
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

  #shareOwnResult(): ResultRecord | undefined {
    const result = this.#records.agreed;
    const begun = this.#begunAtAsking ?? 0;
    if (result && begun >= (this.#group.found?.begun ?? 0)) this.#group.found = { result, begun };
    return result;
  }

  #acceptSharedResult(): ResultRecord | undefined {
    const { found } = this.#group;
    const isValid = found && this.beganBefore(found) && this.#records.isResult(found.result);
    return isValid ? found.result : undefined;
  }
}
