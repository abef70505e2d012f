import type { Command, Vote } from "@redlatch/core";
import { type ClusterNode, LOCK_KEY } from "./cluster-node.ts";

/** What a node answered to the question for the lock. */
export type Answer = Vote["outcome"];

/** What a worker's card shows for a node. `gone` is a grant whose key the node no longer has. */
export type ShownVote = Answer | "asked" | "gone";

/**
 * The votes of one worker's last attempt, as they arrive.
 *
 * Each attempt has a new token, so the first command that names the lock's key and this token asks for the lock. The
 * ballot knows nothing else about the core's scripts.
 */
export class Ballot {
  readonly #nodes: readonly ClusterNode[];
  /** The tokens that the worker has created since its last attempt began. */
  #newTokens: string[] = [];
  #token: string | undefined;
  #isOpen = false;
  /** The arguments of the command that asked for the lock, by node. */
  readonly #questions = new Map<string, string>();
  readonly #answers = new Map<string, Answer | "asked">();

  constructor(nodes: readonly ClusterNode[]) {
    this.#nodes = nodes;
  }

  /** The vote of a node. Undefined if the worker did not ask this node. */
  answerOf(node: string): ShownVote | undefined {
    const answer = this.#answers.get(node);
    if (answer !== "granted" && answer !== "denied") return answer;
    const stored = this.#nodes.find(({ name }) => name === node)?.readLock();
    // A node that has refused the attempt may grant the lock later, when the holder extends it.
    if (stored?.token === this.#token) return "granted";
    return answer === "granted" ? "gone" : "denied";
  }

  /** Whether the attempt is not decided yet. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  count(answer: Answer): number {
    return [...this.#answers.values()].filter((noted) => noted === answer).length;
  }

  noteToken(token: string): void {
    this.#newTokens.push(token);
  }

  /** Notes a command that the worker sends. Returns the token of the attempt if the command asks for the lock. */
  noteCommand(node: string, command: Command): string | undefined {
    if (!command.includes(LOCK_KEY)) return undefined;
    // If a node does not know a script, the worker repeats `EVALSHA hash …` as `EVAL script …`.
    const args = command.slice(2).join(" ");
    const newToken = this.#newTokens.find((token) => args.includes(token));
    if (newToken) this.#open(newToken);
    if (!this.#token || !args.includes(this.#token)) return undefined;
    if (!this.#questions.has(node)) {
      this.#questions.set(node, args);
      this.#answers.set(node, "asked");
    }
    return args === this.#questions.get(node) ? this.#token : undefined;
  }

  /** Notes an answer, unless it belongs to an earlier attempt. */
  noteAnswer(node: string, token: string, answer: Answer): void {
    if (token === this.#token) this.#answers.set(node, answer);
  }

  /** Ends the attempt. The votes that have decided it add the nodes that did not answer in time. */
  close(votes: readonly Vote[]): void {
    this.#isOpen = false;
    for (const { node, outcome } of votes) {
      if (this.#answers.get(node) === "asked") this.#answers.set(node, outcome);
    }
  }

  #open(token: string): void {
    this.#token = token;
    this.#isOpen = true;
    this.#newTokens = [];
    this.#questions.clear();
    this.#answers.clear();
  }
}
