import { countAs, isComplete, type Tally } from "../base/tally.ts";
import { receivedVotes, type Vote, type VotesByNode } from "../base/vote.ts";

/** Returns what the votes so far decide, or undefined if they decide nothing yet. */
export type Decision<Value> = (tally: Tally) => Value | undefined;

/** Rounds begin with this list, because V8 may allocate an array literal in its old generation: see `shortLived`. */
const NO_CHECKS: readonly (() => void)[] = [];

/** Counts the votes of all nodes on one command, and tells those who wait for a decision. `sendRound` starts one. */
export class Round {
  readonly #tally: { -readonly [Count in keyof Tally]: Tally[Count] };
  readonly #votesByNode: VotesByNode;
  /** What to check after the next vote: one function for each decision that somebody waits for. */
  #checks = NO_CHECKS;

  constructor(nodes: number) {
    this.#tally = { nodes, granted: 0, denied: 0, failed: 0 };
    this.#votesByNode = Array(nodes).fill(undefined);
  }

  get tally(): Tally {
    return this.#tally;
  }

  /** How many nodes were asked. */
  get nodes(): number {
    return this.#tally.nodes;
  }

  /** The votes so far. */
  get votes(): readonly Vote[] {
    return receivedVotes(this.#votesByNode);
  }

  /** The same by node. A late answer replaces the `failed` vote of a silent node here, but not in the tally. */
  get votesByNode(): Readonly<VotesByNode> {
    return this.#votesByNode;
  }

  /** Resolves as soon as `decide` returns a value. It has to return one when all nodes have voted. */
  until<Value>(decide: Decision<Value>): Promise<Value> {
    return new Promise((resolve) => this.onDecision(decide, resolve));
  }

  /** Like `until`, with a callback, which runs at once if the votes have decided already. It must not throw. */
  onDecision<Value>(decide: Decision<Value>, callback: (value: Value) => void): void {
    const check = (): void => {
      const value = decide(this.#tally);
      if (value === undefined) this.#checks = [...this.#checks, check];
      else callback(value);
    };
    check();
  }

  /** Resolves when this node has voted, at its timeout at the latest. */
  voteFrom(index: number): Promise<Vote> {
    return this.until(() => this.#votesByNode[index]);
  }

  /** The same for each node. */
  eachVote(): readonly Promise<Vote>[] {
    return this.#votesByNode.map((_, index) => this.voteFrom(index));
  }

  /** Resolves when every node has voted, at its timeout at the latest. */
  complete(): Promise<true> {
    return this.until(isComplete);
  }

  /** Stores the latest vote of a node. Returns the one that it replaces. */
  protected store(vote: Vote, index: number): Vote | undefined {
    const previous = this.#votesByNode[index];
    this.#votesByNode[index] = vote;
    return previous;
  }

  /** Counts the first vote of a node, after it has been stored. */
  protected count(vote: Vote): void {
    this.#tally[countAs(vote, this.#votesByNode, this.#tally)]++;
    const checks = this.#checks;
    this.#checks = NO_CHECKS;
    for (const check of checks) check();
  }
}
