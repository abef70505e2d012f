import type { Command, RedisNode, SendOptions } from "@redlatch/core/internal";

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
  readonly #removalLua: string;
  /** The commands since the last removal. */
  #unanswered: Promise<unknown>[] = [];
  /** Resolves when all removals have ended. Undefined if they have. */
  #removals: Promise<unknown> | undefined;

  constructor(node: RedisNode, removalLua: string) {
    this.name = node.name;
    this.#node = node;
    this.#removalLua = removalLua;
  }

  send(command: Command, options: SendOptions): Promise<unknown> {
    const write = (): Promise<unknown> => this.#node.send(command, options);
    if (command[1] === this.#removalLua) return this.#remove(write);
    const answer = this.#removals?.then(write) ?? write();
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
