/*
 * A round that Redlatch will repeat gets only the timeouts of its nodes, so that it soon tries again if its connection
 * is dead. Any other round outlasts a stall if it needs the answers.
 */

/** Limits how long a round goes on after the timeouts of its nodes. */
export interface Overtime {
  /** When the call began, by the monotonic clock. The wait in a stall counts from here, or else from the round's start. */
  readonly callStartMs?: number;
  /** Whether another round would follow a failure now. */
  readonly isRepeated?: () => boolean;
  /** Limits the waits in a stall and behind a backlog, in milliseconds from the round's start. */
  readonly limitMs?: number;
  /** Called while the round waits in a stall, from the timeouts of its nodes on. */
  readonly onStall?: () => void;
}

/** For a round that is always repeated, or whose answers no caller needs. */
export const REPEATED: Overtime = { isRepeated: () => true };
