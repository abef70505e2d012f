import { type Command, type RedisNode, Semaphore } from "@redlatch/core";
import { lineKey, MOST_PERMITS, permitBase, permitLine } from "@redlatch/core/internal";
import { askNode } from "../connection/ask-node.ts";
import type { Connection } from "../connection/connect.ts";
import { FIND_LINE_SIZES } from "../lua/scripts.generated.ts";

const TIME_LIMIT_MS = 1_000;

/** Counts the waiters of a semaphore. They stand in one line for each number of permits that a client has. */
export async function countPermitWaiters(
  { redlock, nodes, settings }: Connection,
  name: string,
): Promise<number> {
  const base = settings.keyPrefix + permitBase(name);
  const lines = Array.from({ length: MOST_PERMITS }, (_, index) => permitLine(base, index + 1));
  const answers = await Promise.all(nodes.map((node) => findSizes(node, lines)));
  let waiters = 0;
  for (const size of new Set(answers.flat()))
    waiters += (await new Semaphore(redlock, name, size).inspect()).waiters;
  return waiters;
}

/** Returns the numbers of permits that a node has a line for, or none if it fails. */
async function findSizes(node: RedisNode, lines: readonly string[]): Promise<readonly number[]> {
  const keys = lines.map((line) => lineKey(node, line));
  const command: Command = ["EVAL", FIND_LINE_SIZES.lua, String(keys.length), ...keys];
  const reply = await askNode(node, command, keys[0] as string, TIME_LIMIT_MS).catch(() => "");
  return String(reply).split(" ").slice(1).map(Number);
}
