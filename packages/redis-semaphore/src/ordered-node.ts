import {
  AnswerLog,
  type Command,
  type NodeWithLog,
  type RedisNode,
  type SendOptions,
  systemClock,
} from "@redlatch/core/internal";
import { BACKGROUND_MS } from "@redlatch/drop-in";
import {
  MUTEX_ACQUIRE,
  MUTEX_REMOVE,
  SEMAPHORE_ADD,
  SEMAPHORE_REMOVE,
} from "./lua/scripts.generated.ts";

const isRemoval = ([, script]: Command): boolean =>
  script === MUTEX_REMOVE.lua || script === SEMAPHORE_REMOVE.lua;

const isAttempt = ([, script]: Command): boolean =>
  script === MUTEX_ACQUIRE.lua || script === SEMAPHORE_ADD.sha;

/** Passes a command to the client. */
type Write = () => Promise<unknown>;

/** The short wait takes at most this part of `lockTimeout`, because it shortens the next lock. */
const SHORT_WAIT_SHARE = 0.1;

/**
 * Keeps a holder's removals in order with its other commands, even if the client is a pool of connections. Later commands
 * wait for a removal, which could otherwise delete the next lock. The removal itself is written at once, because the
 * program may quit its client next. If it overtakes a command, it runs again.
 *
 * Each wait has a limit, because a client may never settle the commands of a connection that it has lost.
 */
export class OrderedNode implements NodeWithLog {
  readonly name: string;
  readonly ordered = true;
  readonly atMostOnce = false;
  readonly answerLog: AnswerLog = new AnswerLog(systemClock);
  readonly #node: RedisNode;
  readonly #lockTimeoutMs: number;
  /** How long to wait for a command that cannot delete the next lock, but only delay it. */
  readonly #shortWaitMs: number;
  /** The commands since the last removal that have no answer. */
  #unanswered = new Set<Promise<unknown>>();
  #unansweredRemovals = 0;
  /** How often the holder has changed its identifier. */
  #generation = 0;
  /** Whether the holder has sent nothing since its last removal, so that another one cannot delete a lock. */
  #endsWithRemoval = false;
  /** Resolves when the removals have ended and the earlier commands are written. Undefined if that is so. */
  #barrier: Promise<unknown> | undefined;

  constructor(node: RedisNode, lockTimeoutMs: number) {
    this.name = node.name;
    this.#node = node;
    this.#lockTimeoutMs = lockTimeoutMs;
    this.#shortWaitMs = Math.min(lockTimeoutMs * SHORT_WAIT_SHARE, BACKGROUND_MS);
  }

  /** Whether a removal may still reach the server, or a command is still held back. */
  get isRemoving(): boolean {
    return this.#unansweredRemovals > 0 || this.#barrier !== undefined;
  }

  /** Notes that the holder has a new identifier, whose locks the removals so far cannot delete. */
  noteNewIdentifier(): void {
    this.#generation++;
    if (this.#barrier) this.#holdBackUntil(settlesWithin(this.#shortWaitMs, this.#barrier));
  }

  send(command: Command, options: SendOptions): Promise<unknown> {
    const write: Write = () => this.#node.send(command, options);
    this.#endsWithRemoval = isRemoval(command);
    if (this.#endsWithRemoval) return this.#remove(write);
    const answer = isAttempt(command) ? this.#attempt(write, options) : this.#writeInOrder(write);
    const commands = this.#unanswered.add(answer);
    const forget = (): unknown => commands.delete(answer);
    answer.then(forget, forget);
    return answer;
  }

  /**
   * Never writes at once, so that tasks that begin together prepare their attempts first, and then write them back to
   * back. A write costs more CPU time if the server has gone to sleep since the last one.
   */
  #attempt(write: Write, options: SendOptions): Promise<unknown> {
    if (!this.#barrier) return this.#writeAfter(Promise.resolve(), write);
    return this.#writeAfter(this.#barrier, () => {
      // The attempt has been undone or released meanwhile, so nothing would remove its keys.
      if (options.signal.aborted) throw options.signal.reason;
      return write();
    });
  }

  #writeInOrder(write: Write): Promise<unknown> {
    return this.#barrier ? this.#writeAfter(this.#barrier, write) : write();
  }

  /** Writes a command when its turn has come, and holds back later commands until then. */
  #writeAfter(turn: Promise<unknown>, write: Write): Promise<unknown> {
    // A promise runs its callbacks in the order in which they were added, so the write precedes the new barrier's end.
    const answer = turn.then(write);
    this.#holdBackUntil(turn);
    return answer;
  }

  #remove(write: Write): Promise<unknown> {
    const earlier = this.#unanswered;
    this.#unanswered = new Set();
    const answer = this.#writeRemoval(write);
    const ended = this.#completeRemoval(answer, earlier, write);
    this.#holdBackUntil(this.#barrier ? Promise.all([this.#barrier, ended]) : ended);
    return answer;
  }

  #holdBackUntil(ended: Promise<unknown>): void {
    const barrier = ended.then(() => {
      if (this.#barrier === barrier) this.#barrier = undefined;
    });
    this.#barrier = barrier;
  }

  #writeRemoval(write: Write): Promise<unknown> {
    const answer = write();
    const noteAnswer = (): unknown => this.#unansweredRemovals--;
    this.#unansweredRemovals++;
    answer.then(noteAnswer, noteAnswer);
    return answer;
  }

  /** Waits for the answer to a removal, and repeats the removal after the commands that it has overtaken. */
  async #completeRemoval(
    answer: Promise<unknown>,
    earlier: ReadonlySet<Promise<unknown>>,
    write: Write,
  ): Promise<void> {
    const generation = this.#generation;
    const isAnswered = await settlesWithin(this.#lockTimeoutMs, answer);
    if (!isAnswered || earlier.size === 0) return;
    const overtaken = Promise.allSettled(earlier);
    const haveEnded = await settlesWithin(this.#shortWaitMs, overtaken);
    if (haveEnded) await settlesWithin(this.#lockTimeoutMs, this.#writeRemoval(write));
    else overtaken.then(() => this.#removeAgainIfSafe(write, generation));
  }

  #removeAgainIfSafe(write: Write, generation: number): void {
    const isForOldIdentifier = generation !== this.#generation;
    if (isForOldIdentifier) this.#writeRemoval(write);
    else if (this.#endsWithRemoval) this.#remove(write);
  }
}

/** Resolves with whether `promise` settles in time. Does not keep the process alive. */
function settlesWithin(limitMs: number, promise: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const cancel = systemClock.after(limitMs, () => resolve(false), true);
    const onSettled = (): void => {
      cancel();
      resolve(true);
    };
    promise.then(onSettled, onSettled);
  });
}
