import type { RedisNode } from "../base/redis-node.ts";
import { LINE_LEAVE, PROCESS_ID_WIDTH, TICKET_WIDTH } from "../lua/scripts.generated.ts";
import { requestVote } from "../nodes/run-script.ts";
import type { Claim } from "../quorum/claim.ts";
import { foldToHexDigits, type Lines } from "./lines.ts";
import type { Visit } from "./visit.ts";

/** How long a node keeps the place unless it is renewed: three of the longest delays of `LostKeys`. */
const KEEP_MS = 3_000;

/** The other digits of the ID are zeros, so it sorts before the tasks that continue a streak, whose ticket is also 0. */
const ID_DIGITS = 8;

/**
 * The place before all waiters, for a lost lease whose keys cannot come back yet because a node has another token. When
 * that key expires or is released, the node keeps the lock free for the lease, whose work may still be running.
 */
export class FirstPlace {
  readonly #lines: Lines;
  readonly #claim: Claim;
  /** Each lease has its own ID, because several holders of a semaphore need a permit each. */
  readonly #waiter: string;
  /** The nodes on which it is taken. */
  readonly #indexes = new Set<number>();

  constructor(lines: Lines, claim: Claim) {
    this.#lines = lines;
    this.#claim = claim;
    const id = foldToHexDigits(claim.value, ID_DIGITS);
    this.#waiter = id.padStart(TICKET_WIDTH + PROCESS_ID_WIDTH, "0");
  }

  isTaken(index: number): boolean {
    return this.#indexes.has(index);
  }

  /** Takes the place on one node, or renews it. */
  take(index: number): void {
    this.#indexes.add(index);
    this.#visitLines(index, { action: "undo", slackMs: KEEP_MS });
  }

  leave(index: number): void {
    if (this.#indexes.delete(index)) this.#visitLines(index, { action: "leave" });
  }

  leaveAll(): void {
    for (const index of this.#indexes) this.leave(index);
  }

  /** Visits the line of each resource, because the keys come back only together. */
  #visitLines(index: number, details: Pick<Visit, "action" | "slackMs">): void {
    const { nodeGroup, asked, settings, writeOptions } = this.#claim;
    const { key, lines, isReader, weight } = asked;
    const node = nodeGroup.nodes[index] as RedisNode;
    const visit = { waiter: this.#waiter, isReader, weight, wakesUp: settings.wakeUp, ...details };
    const bare = { script: LINE_LEAVE, keys: [key], args: ["", "0"] };
    for (const line of lines) {
      const command = this.#lines.addVisit(node, bare, { lines: [line], ...visit });
      requestVote(node, command, writeOptions, () => {});
    }
  }
}
