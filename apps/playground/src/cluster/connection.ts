import type { Command, RedisNode } from "@redlatch/core";
import type { VirtualClock } from "@redlatch/testing";
import type { WorkerProcess } from "../workers/worker-process.ts";
import type { Answer, Ballot } from "./ballot.ts";
import type { ClusterNode, Execution } from "./cluster-node.ts";
import type { SeededRandom, Span } from "./seeded-random.ts";

/** A message on its way. Times are those of the virtual clock. */
export interface Message {
  readonly worker: string;
  readonly node: string;
  readonly sentAtMs: number;
  readonly arrivesAtMs: number;
  readonly direction: "there" | "back";
  /** What a node answers to the question for the lock. */
  readonly answer?: Answer | undefined;
}

/** What a connection needs to know. */
export interface ConnectionOptions {
  readonly worker: string;
  readonly node: ClusterNode;
  readonly process: WorkerProcess;
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  /** How long a message takes in one direction. */
  readonly latencyMs: Span;
  /** The messages of all connections. */
  readonly messages: Set<Message>;
  /** Notes when the worker asks for the lock, and the answers. */
  readonly ballot: Ballot;
}

/** The connection of one worker to one node. It keeps the order of messages, as TCP does. */
export class Connection implements RedisNode {
  readonly name: string;
  readonly ordered = true;
  readonly #options: ConnectionOptions;
  /** When the last message arrives, in each direction. */
  readonly #lastArrivalMs = { there: 0, back: 0 };

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.name = options.node.name;
  }

  async send(command: Command): Promise<unknown> {
    const { node, ballot } = this.#options;
    const token = ballot.noteCommand(node.name, command);
    await this.#travel("there");
    const { reply, lock } = await node.run(command);
    const answer = token ? findAnswer(token, { reply, lock }) : undefined;
    if (answer === "granted") node.noteQuarantine(0);
    await this.#travel("back", answer);
    if (token && answer) ballot.noteAnswer(node.name, token, answer);
    if (reply instanceof Error) throw reply;
    return reply;
  }

  async subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    await this.#travel("there");
    const unsubscribe = await this.#options.node.redis.subscribe(channel, () => {
      this.#travel("back").then(listener, () => {
        // Nobody repeats it. The worker asks again by itself after a while.
      });
    });
    await this.#travel("back");
    return unsubscribe;
  }

  /** Resolves when a message has arrived. Rejects if it was lost, as soon as the connection is back. */
  #travel(direction: "there" | "back", answer?: Answer): Promise<void> {
    const { worker, node, process, clock, random, latencyMs, messages } = this.#options;
    const sentAtMs = clock.now;
    const arrivesAtMs = Math.max(
      this.#lastArrivalMs[direction],
      sentAtMs + random.between(latencyMs),
    );
    this.#lastArrivalMs[direction] = arrivesAtMs;
    const message = { worker, node: node.name, sentAtMs, arrivesAtMs, direction, answer };
    messages.add(message);
    return new Promise((resolve, reject) => {
      const fail = (): void => reject(new Error(`read ECONNRESET ${node.name}`));
      clock.after(arrivesAtMs - sentAtMs, () => {
        messages.delete(message);
        const arrive = direction === "there" ? resolve : () => process.run(resolve);
        node.deliver(arrive, () => process.run(fail));
      });
    });
  }
}

/**
 * Finds out how a node has answered the question for the lock. Looks at what the node has stored, because the
 * form of stored locks is stable, and the replies of the scripts are private to the core.
 */
function findAnswer(token: string, { reply, lock }: Execution): Answer | undefined {
  if (!(reply instanceof Error)) return lock?.token === token ? "granted" : "denied";
  // If the node does not know the script yet, the core asks again with the script's text.
  return reply.message.startsWith("NOSCRIPT") ? undefined : "failed";
}
