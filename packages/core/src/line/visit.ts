import { lineChannel } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import { addToDenial, parseVote, type Vote } from "../base/vote.ts";

/** What a command tells the line of waiters on a node. `lua/include/visit.lua` reads it. */
export interface Visit {
  /** The keys after which the lines are named. The node uses the longest of these lines. */
  readonly lines: readonly string[];
  /** The caller's ticket and process ID. Without them, it is behind all waiters and does not stand in the line. */
  readonly waiter?: string | undefined;
  readonly isReader?: boolean | undefined;
  /** How late the waiter may be for its next visit. */
  readonly slackMs?: number | undefined;
  /** Whether the node publishes a message to the waiter that it calls. */
  readonly wakesUp?: boolean;
  /**
   * For a release. After `undo` the waiter stands in the line again, and after `leave` it does not. `keepFree` is a
   * `leave` that keeps the lock free for a moment.
   */
  readonly action?: "undo" | "leave" | "keepFree";
  /** For a release: how long the lock was held. */
  readonly heldMs?: number;
  /** For a release: how many permits the caller has held or wanted. An acquisition has that option already. */
  readonly weight?: number | undefined;
}

/** Converts a visit to the options of a script. */
export function visitOptions(node: RedisNode, visit: Visit): readonly string[] {
  const { lines, waiter, slackMs, action, heldMs, weight = 1 } = visit;
  const options = ["lines", String(lines.length)];
  if (waiter) options.push("waiter", waiter);
  if (visit.isReader) options.push("role", "reader");
  if (slackMs) options.push("slack", String(Math.ceil(slackMs)));
  if (visit.wakesUp) options.push("wake", lineChannel(node, lines[0] as string));
  if (action) options.push("action", action);
  if (heldMs) options.push("held", String(Math.ceil(heldMs)));
  if (action && weight > 1) options.push("weight", String(weight));
  return options;
}

/**
 * Converts a reply that may begin with the status of a line to a vote.
 *
 * @param parse - Converts the rest of the reply.
 */
export function parseLineVote(
  node: string,
  text: string,
  value: string,
  parse: typeof parseVote = parseVote,
): Vote {
  const [, status, reply = text] = /^line ((?:\S+ ){6})(.*)$/s.exec(text) ?? [];
  const vote = parse(node, reply, value);
  if (!status) return vote;
  // A damaged line may yield anything.
  const [ahead = 0, holdsAhead = 0, delayMs = 0, lastTicket = 0, taken, line = 1] = status
    .split(" ")
    .map((field) => Math.max(0, Number(field) || 0));
  return addToDenial(vote, {
    line: {
      ahead,
      holdsAhead,
      delayMs,
      lastTicket,
      taken: taken ? taken - 1 : undefined,
      line: line - 1,
    },
  });
}
