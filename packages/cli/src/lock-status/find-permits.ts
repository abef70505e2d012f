import { type Command, type Inspection, type RedisNode, Semaphore } from "@redlatch/core";
import { isCommandForbidden, MOST_PERMITS, permitBase, permitName } from "@redlatch/core/internal";
import { askNode } from "../connection/ask-node.ts";
import type { Connection } from "../connection/connect.ts";
import { FIND_LAST_PERMIT } from "../lua/scripts.generated.ts";

const TIME_LIMIT_MS = 1_000;

/**
 * Finds the permits of a semaphore that are or may be held. The servers do not know how many permits there are.
 *
 * @param count - How many permits to look at, from the first. Each costs a server one command.
 */
export async function findPermits(
  { redlock, nodes, settings }: Connection,
  name: string,
  count: number = MOST_PERMITS,
): Promise<readonly Inspection[]> {
  const base = settings.keyPrefix + permitBase(name);
  const keys = Array.from({ length: count }, (_, permit) => permitName(base, permit));
  const command: Command = ["EVAL", FIND_LAST_PERMIT.lua, String(keys.length), ...keys];
  const findLast = (node: RedisNode): Promise<number> =>
    askNode(node, command, permitName(base, 0), TIME_LIMIT_MS).then(Number, (error) =>
      isCommandForbidden(error) ? 0 : -1,
    );
  const answers = await Promise.all(nodes.map(findLast));
  // Without a majority, any permit may be held.
  const isKnown = answers.filter((place) => place >= 0).length > nodes.length / 2;
  const last = isKnown ? Math.max(...answers) : count;
  if (last === 0) return [];
  const { permits } = await new Semaphore(redlock, name, last).inspect();
  return permits.filter(({ verdict }) => verdict !== "free");
}
