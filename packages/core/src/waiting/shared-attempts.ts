import { createDeferred } from "../runtime/deferred.ts";
import type { CancellableWait } from "./cancellable-wait.ts";
import type { CreateRefusal } from "./queue-entry.ts";

/** An attempt that has found nothing free, or no majority. */
interface Refusal {
  /** How many calls had begun before it was sent. */
  readonly begun: number;
  readonly create: CreateRefusal;
  /** The time of its call, if that had some left. At its end the call asks again, so the refusal is out of date. */
  readonly wait: CancellableWait | undefined;
}

/** What the calls in one queue know of each other's attempts. */
export interface AttemptRecord {
  /** How many calls have begun. Two calls can begin at the same time by the clock, but not by this count. */
  calls: number;
  /** The latest attempt that has ended, if it was refused. */
  refusal?: Refusal | undefined;
  /** The latest attempt of a call whose time was over, and how many calls had begun before it. */
  lastAttempt?: { readonly begun: number; readonly ended: Promise<void> };
}

/**
 * What a call for a permit or a read lock learns from the attempts of the other calls in its queue. If its time ends
 * there, it accepts the refusal of an attempt that was sent after it began. An earlier one may have missed a release.
 */
export class SharedAttempts {
  readonly #record: AttemptRecord;
  /** This call's place in the count `calls`, from 1. */
  readonly #number: number;
  /** While this call attempts: how many calls had begun before it did. */
  #begun: number | undefined;
  #endLastAttempt: (() => void) | undefined;

  constructor(record: AttemptRecord) {
    this.#record = record;
    this.#number = ++record.calls;
  }

  /** The refusal that this call may accept. */
  get refusal(): CreateRefusal | undefined {
    const { refusal } = this.#record;
    if (!refusal || refusal.wait?.leftMs() === 0) return undefined;
    return this.#number <= refusal.begun ? refusal.create : undefined;
  }

  /** The end of another call's last attempt, if this call may accept a refusal of that. */
  get lastAttempt(): Promise<void> | undefined {
    const { lastAttempt } = this.#record;
    const isAttempting = this.#begun !== undefined;
    return lastAttempt && this.#number <= lastAttempt.begun && !isAttempting
      ? lastAttempt.ended
      : undefined;
  }

  /** Notes that the call attempts. If it goes on to ask for further permits, that is still the same attempt. */
  noteAttempt(isLast: boolean): void {
    this.#begun ??= this.#record.calls;
    if (!isLast || this.#endLastAttempt) return;
    const [ended, end] = createDeferred<void>();
    this.#record.lastAttempt = { begun: this.#begun, ended };
    this.#endLastAttempt = end;
  }

  /** Notes that the attempt was refused, and that those of other calls would have been, too. */
  noteRefusal(create: CreateRefusal, wait: CancellableWait): void {
    const begun = this.#begun ?? 0;
    this.#record.refusal = { begun, create, wait: wait.leftMs() > 0 ? wait : undefined };
    this.end();
  }

  /** Notes that the attempt has found something free, whether it has won or not. */
  noteFree(): void {
    this.#record.refusal = undefined;
    this.end();
  }

  /** Lets the calls go on that wait for this call's attempt. */
  end(): void {
    this.#begun = undefined;
    this.#endLastAttempt?.();
  }
}
