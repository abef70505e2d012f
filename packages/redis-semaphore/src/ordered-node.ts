import type { Command, RedisNode, SendOptions } from "@redlatch/core/internal";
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

/**
 * Keeps a holder's removals in order with its other commands, even if the client is a pool of connections. Later commands
 * wait for a removal, which would otherwise delete the next lock. The removal itself is written at once, because the
 * program may quit its client next. If it overtakes a command, it runs again.
 */
export class OrderedNode implements RedisNode {
  readonly name: string;
  readonly ordered = true;
  readonly atMostOnce = false;
  readonly #node: RedisNode;
  /** The commands since the last removal. */
  #unanswered: Promise<unknown>[] = [];
  /** Resolves when all removals have ended. Undefined if they have. */
  #removals: Promise<unknown> | undefined;

  constructor(node: RedisNode) {
    this.name = node.name;
    this.#node = node;
  }

  send(command: Command, options: SendOptions): Promise<unknown> {
    const write = (): Promise<unknown> => this.#node.send(command, options);
    if (isRemoval(command)) return this.#remove(write);
    // Tasks that begin together prepare their attempts first, and then write them back to back. A write costs more CPU
    // time if the server has gone to sleep since the last one.
    const turn = this.#removals ?? (isAttempt(command) ? Promise.resolve() : undefined);
    const answer = turn?.then(write) ?? write();
    const commands = this.#unanswered;
    commands.push(answer);
    const forget = (): unknown => commands.splice(commands.indexOf(answer), 1);
    answer.then(forget, forget);
    return answer;
  }

  #remove(write: () => Promise<unknown>): Promise<unknown> {
    const earlier = this.#unanswered;
    const answer = write();
    let ended = answer;
    if (earlier.length > 0 || this.#removals) {
      this.#unanswered = [];
      const repeat = (): unknown => earlier.length > 0 && Promise.allSettled(earlier).then(write);
      ended = Promise.allSettled([this.#removals, answer.then(repeat, repeat)]);
    }
    const forget = (): void => {
      if (this.#removals === removals) this.#removals = undefined;
    };
    const removals = ended.then(forget, forget);
    this.#removals = removals;
    return answer;
  }
}
