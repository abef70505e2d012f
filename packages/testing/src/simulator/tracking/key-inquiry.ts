import type { Message } from "../network/message.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";

/** A round of extension in which a holder asks the nodes for the keys of its lost lease. */
export class KeyInquiry {
  /** When it began, in true time and by the monotonic clock of its process. */
  readonly sentMs: number;
  readonly monotonicMs: number;
  /** The nodes that have said in time that they lack the keys, although their server has stayed. */
  readonly deletedOn: Set<SimulatedNode> = new Set();
  /** The nodes whose server had been replaced when they were asked, and had not granted a repair yet. */
  readonly replaced: Set<SimulatedNode> = new Set();
  readonly #questions = new Map<SimulatedNode, Message>();

  constructor(sentMs: number, monotonicMs: number) {
    this.sentMs = sentMs;
    this.monotonicMs = monotonicMs;
  }

  /** Whether the adapters were asked about their servers, too. */
  get readsServers(): boolean {
    return [...this.#questions.values()].some(({ readsServer }) => readsServer);
  }

  /** Returns whether a command belongs to this round. A suspected node is asked later than the others. */
  accepts({ command }: Message, node: SimulatedNode): boolean {
    const [first] = this.#questions.values();
    return !this.#questions.has(node) && (!first || isSameCall(first.command, command));
  }

  add(message: Message, node: SimulatedNode): void {
    this.#questions.set(node, message);
  }

  /** Returns whether a command is the question to this node, or its repetition for an unknown script. */
  hasAsked(message: Message, node: SimulatedNode): boolean {
    const question = this.#questions.get(node);
    if (!question || !message.isResent) return question === message;
    return message.sentAtMs > question.sentAtMs && isSameCall(question.command, message.command);
  }
}

const isSameCall = (a: readonly string[], b: readonly string[]): boolean =>
  a.slice(2).join() === b.slice(2).join();
