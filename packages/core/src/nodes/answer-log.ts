import type { RedisNode } from "../base/redis-node.ts";
import type { Clock } from "../runtime/clock.ts";

/** The log keeps about one answer in this time, and always the latest one. */
const RESOLUTION_MS = 20;

/** Enough for the last few seconds. */
const MOST_ANSWERS = 256;

interface Answer {
  /** The serial number of its command. */
  serial: number;
  /** By the monotonic clock. */
  atMs: number;
}

let lastSerial = 0;

/** Numbers the commands of this process in the order in which they are sent. */
export const nextSerial = (): number => ++lastSerial;

/**
 * Remembers when a node has answered which commands. That tells a command that waits behind earlier ones from a command
 * that hangs. Answers to later commands prove nothing, because they may come from another shard or connection.
 */
export class AnswerLog {
  readonly clock: Clock;
  /** Both the serial numbers and the times ascend. */
  readonly #answers: Answer[] = [];

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Notes that the node has just answered the command with this serial number. */
  add(serial: number): void {
    const answers = this.#answers;
    const atMs = this.clock.monotonicMs();
    // Whatever waits behind a later command also waits behind this one.
    while ((answers.at(-1)?.serial ?? 0) > serial) answers.pop();
    const isDense = atMs - (answers.at(-2)?.atMs ?? -Infinity) < RESOLUTION_MS;
    if (isDense) answers.pop();
    answers.push({ serial, atMs });
    if (answers.length > MOST_ANSWERS) answers.shift();
  }

  /** When the node last answered a command that was sent before this one. -Infinity if that is not known. */
  findLastAnswerMs(beforeSerial: number): number {
    return this.#answers.findLast(({ serial }) => serial < beforeSerial)?.atMs ?? -Infinity;
  }
}

/** By client if the node names one, because all its nodes and their Redlocks share a connection. */
const logs = new WeakMap<object, AnswerLog>();

/** A node that is created for each lock brings its own log, because an entry in a WeakMap costs more than the log. */
export interface NodeWithLog extends RedisNode {
  readonly answerLog: AnswerLog;
}

export const findAnswerLog = (node: RedisNode): AnswerLog | undefined =>
  (node as Partial<NodeWithLog>).answerLog ?? logs.get(node.client ?? node);

/** Makes sure that the node has a log with the times of this clock. */
export function startAnswerLog(node: RedisNode, clock: Clock): void {
  if (findAnswerLog(node)?.clock !== clock) logs.set(node.client ?? node, new AnswerLog(clock));
}
