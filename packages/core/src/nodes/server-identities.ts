import { markOwnError } from "../base/error-kinds.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { DeniedVote, VotesByNode } from "../base/vote.ts";
import type { Clock } from "../runtime/clock.ts";

/** How long a node is left out after a comparison. Later its name may lead to another server. */
const COMPARED_FOR_MS = 10_000;

/** Remembers which nodes are one server under several names. */
export class ServerIdentities {
  readonly #nodes: readonly RedisNode[];
  readonly #clock: Clock;
  /** By node: the first node that is the same server. */
  #servers: readonly number[];
  #comparedMs = 0;

  constructor(nodes: readonly RedisNode[], clock: Clock) {
    this.#nodes = nodes;
    this.#clock = clock;
    this.#servers = [...nodes.keys()];
  }

  /** Whether a node is left out because of a comparison that is too old. */
  get isOutdated(): boolean {
    return (
      this.#servers.some((first, index) => first !== index) &&
      this.#clock.monotonicMs() - this.#comparedMs >= COMPARED_FOR_MS
    );
  }

  /** Whether an earlier node is the same server. */
  isDuplicate(index: number): boolean {
    return this.#servers[index] !== index;
  }

  areSame(index: number, other: number): boolean {
    return this.#servers[index] === this.#servers[other];
  }

  /** Notes the answers to a comparison so far. A node that denies names the one whose value it has. */
  record(answers: Readonly<VotesByNode>): void {
    const values = answers.map((answer, index) =>
      answer?.outcome === "granted"
        ? index
        : Number((answer as DeniedVote | undefined)?.owner ?? this.#servers[index]),
    );
    this.#servers = values.map((value) => values.indexOf(value));
    this.#comparedMs = this.#clock.monotonicMs();
  }

  /** Why the node has no vote. */
  createError(index: number): Error {
    const names = this.#nodes
      .filter((_, other) => this.areSame(index, other))
      .map(({ name }) => name);
    const why = `${names.join(" and ")} are the same server: use one node for each Redis server`;
    return markOwnError(new Error(why), "same server");
  }
}
