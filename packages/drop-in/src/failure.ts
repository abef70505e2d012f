import type { RedlockError, Vote } from "@redlatch/core/internal";

/**
 * Why an operation has failed. Callers that wait for a lock meet many failures, and an error costs more CPU time than
 * the command. So operations return this, and only the last failure of a call becomes an error.
 */
export class Failure {
  readonly code: RedlockError["code"];
  readonly votes: readonly Vote[];
  readonly createError: () => RedlockError;
  /** Waits until the keys of a failed attempt keep nobody from the lock. Absent if they never have. */
  readonly untilUndone: (() => Promise<void>) | undefined;

  constructor(
    code: RedlockError["code"],
    votes: readonly Vote[],
    createError: () => RedlockError,
    untilUndone?: () => Promise<void>,
  ) {
    this.code = code;
    this.votes = votes;
    this.createError = createError;
    this.untilUndone = untilUndone;
  }

  static of(error: RedlockError): Failure {
    return new Failure(error.code, error.votes, () => error);
  }
}
