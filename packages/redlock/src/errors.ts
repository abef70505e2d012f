import type { RedlockError } from "@redlatch/core/internal";
import type { ExecutionStats } from "./stats.ts";

/** An operation was not confirmed by a majority of the servers. `attempts` says what each of them answered. */
export class ExecutionError extends Error {
  override readonly name: string = "ExecutionError";
  readonly attempts: ReadonlyArray<Promise<ExecutionStats>>;

  constructor(
    message: string,
    attempts: ReadonlyArray<Promise<ExecutionStats>>,
    options?: { readonly cause?: unknown },
  ) {
    super(message, options);
    // So that `JSON.stringify` contains it.
    Object.defineProperty(this, "message", { enumerable: true });
    this.attempts = attempts;
  }
}

/**
 * Somebody else holds the lock. This is how a server's vote against looks, in the stats and in the event `error`.
 * `acquire` and `using` reject with it, too, and then it has the name and the message of an {@link ExecutionError}.
 */
export class ResourceLockedError extends ExecutionError {
  override readonly name: string;

  constructor(
    message: string,
    attempts?: ReadonlyArray<Promise<ExecutionStats>>,
    options?: { readonly cause?: unknown },
  ) {
    super(message, attempts ?? [], options);
    this.name = attempts ? "ExecutionError" : "ResourceLockedError";
  }
}

const NO_QUORUM = "The operation was unable to achieve a quorum during its retry window.";

/** @param cause - Why the last attempt has failed. */
export function createExecutionError(
  cause: RedlockError,
  attempts: ReadonlyArray<Promise<ExecutionStats>>,
): ExecutionError {
  const Failure = cause.code === "RESOURCE_HELD" ? ResourceLockedError : ExecutionError;
  return new Failure(NO_QUORUM, attempts, { cause });
}
