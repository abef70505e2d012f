import { isCrossSlot, isForbidden, isMovingSlot, isRedirectionLoop } from "../base/error-kinds.ts";
import { lineKey } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import { type LineStatus, readDenial, type Vote } from "../base/vote.ts";
import { PROCESS_ID_WIDTH } from "../lua/scripts.generated.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import { quote } from "../runtime/format-value.ts";
import { parseLineVote, type Visit, visitOptions } from "./visit.ts";

/** How many rejected or moving lines are remembered. Forgetting them costs a command each. */
const MOST_REMEMBERED = 1_000;

/** The factor is odd, because an even one would shift the first letters of a token out of the result. */
const FOLDING_FACTOR = 31;

let isolatedCalls = 0;

/** Four characters that grow with each call. They keep isolated calls in order that draw the same ticket. */
const nextCallNumber = (): string => (isolatedCalls++ % 36 ** 4).toString(36).padStart(4, "0");

/** What one Redlock knows about the lines on its nodes. */
export class Lines {
  readonly nodeGroup: NodeGroup;
  /** Lines whose key a node does not allow beside the lock's, each with the name of that node. */
  readonly #rejected = new Set<string>();
  /**
   * Lines whose slot ioredis has found moving, in the same form. It reports that only after the attempt's timeout, so
   * the next command goes without them. Later commands try them again, because the move may have ended.
   */
  readonly #moving = new Set<string>();
  readonly #number: string;
  #processId: string | undefined;

  constructor(nodeGroup: NodeGroup) {
    this.nodeGroup = nodeGroup;
    this.#number = nodeGroup.platform.isolatesCalls ? nextCallNumber() : "";
  }

  /** What the lines call this process. It is derived from the first token that waits. */
  identify(token: string): string {
    this.#processId ??=
      this.#number + foldToHexDigits(token, PROCESS_ID_WIDTH - this.#number.length);
    return this.#processId;
  }

  /** Warns if a node has rejected the keys of these lines. That matters only once somebody has to wait. */
  warnIfRejected(lines: readonly string[]): void {
    const { nodes, warnings } = this.nodeGroup;
    const node = nodes.find(({ name }) => this.#rejected.has(name + lines));
    if (!node) return;
    const key = quote(`${lines[0]}:line*`);
    warnings.print("line", `waiters are not served in order: ${node.name} refuses the key ${key}`);
  }

  /**
   * Adds the keys and options of a visit to a command. If the node rejects those keys, it goes without them, and only
   * then does the command's own `fallback` apply.
   */
  addVisit(node: RedisNode, command: ScriptCommand, visit: Visit): ScriptCommand {
    const { lines } = visit;
    const isRejected = this.#rejected.size > 0 && this.#rejected.has(node.name + lines);
    if (lines.length === 0 || isRejected) return command;
    const wasMoving = this.#moving.size > 0 && this.#moving.has(node.name + lines);
    if (wasMoving) {
      this.#moving.delete(node.name + lines);
      return command;
    }
    const { parse } = command;
    const keys = [...command.keys];
    for (const line of lines) keys.push(lineKey(node, line));
    return {
      ...command,
      keys,
      args: [...command.args, ...visitOptions(node, visit)],
      parse: parse ? (name, text, value) => parseLineVote(name, text, value, parse) : parseLineVote,
      fallback: (error) => {
        if (isCrossSlot(error) || isForbidden(error)) {
          remember(this.#rejected, node.name + lines);
          return command;
        }
        if (isRedirectionLoop(error)) {
          remember(this.#moving, node.name + lines);
          return command;
        }
        return isMovingSlot(error) ? command : undefined;
      },
    };
  }
}

/**
 * Folds a random token into at most 12 digits, which keeps the arithmetic exact. `Random.uniform` would not do, because
 * it gives the same numbers in restored copies of a virtual machine, and is often a constant in tests.
 */
export function foldToHexDigits(token: string, count: number): string {
  let number = 0;
  for (const letter of token)
    number = (number * FOLDING_FACTOR + letter.charCodeAt(0)) % 16 ** count;
  return number.toString(16).padStart(count, "0");
}

function remember(entries: Set<string>, entry: string): void {
  if (entries.size >= MOST_REMEMBERED) entries.clear();
  entries.add(entry);
}

/** The ticket behind all that these nodes know. */
export const nextTicket = (statuses: readonly LineStatus[]): number =>
  Math.max(...statuses.map(({ lastTicket }) => lastTicket)) + 1;

/** Whether these nodes agree that the waiter's turn comes when the present hold ends. */
export const isNextInLine = (statuses: readonly LineStatus[]): boolean =>
  statuses.every(({ holdsAhead }) => holdsAhead === 0);

/** Whether one of the waiters ahead needs several permits. */
export const hasHeavyWaiterAhead = (statuses: readonly LineStatus[]): boolean =>
  statuses.some(({ ahead, holdsAhead }) => holdsAhead > ahead);

/** What the nodes that have denied say about their lines. */
export const readLineStatuses = (votes: readonly Vote[]): readonly LineStatus[] =>
  votes.flatMap((vote) => readDenial(vote).line ?? []);
