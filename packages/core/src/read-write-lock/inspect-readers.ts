import { type Inspection, inspect } from "../api/inspect.ts";
import type { OpenedInspection } from "../api/redlock-state.ts";
import { type Holder, quorumSize } from "../base/tally.ts";
import { parseVote } from "../base/vote.ts";
import { READER_LIST } from "../lua/scripts.generated.ts";
import { runOnAllNodes } from "../quorum/send-round.ts";
import { needsEveryVote } from "../quorum/worker-round.ts";
import { hideFromLogs } from "../runtime/hide-from-logs.ts";
import { readerKeys } from "./reader.ts";

/** A reader that holds a lock. */
export type Reader = Pick<Holder, "token" | "owner" | "remainingMs">;

/** What is known about a read-write lock. */
export interface ReadWriteInspection extends Inspection {
  /** The readers that a majority of the nodes names. While there are any, the token of `holder` is `shared`. */
  readonly readers: readonly Reader[];
}

/** Asks every node who reads or writes. */
export async function inspectReaders(
  call: OpenedInspection,
  name: string,
): Promise<ReadWriteInspection> {
  const { engine, settings, overtime } = call;
  const key = settings.keyPrefix + name;
  // An owner label may contain any text, but not a token that is drawn only now.
  const separator = `\n${settings.random.token()}\n`;
  /** By value: how long the nodes that name this reader keep it, in milliseconds. */
  const found = new Map<string, number[]>();
  const parse: typeof parseVote = (node, reply, ownValue) => {
    const [first, ...readers] = reply.split(separator);
    if (first !== "readers") return parseVote(node, reply, ownValue);
    for (const reader of readers) {
      const value = reader.slice(reader.indexOf(" ") + 1);
      found.getOrInsert(value, []).push(Number.parseInt(reader, 10));
    }
    return { node, outcome: "granted" };
  };
  const round = runOnAllNodes(
    engine.nodeGroup,
    settings,
    (node) => ({
      script: READER_LIST,
      keys: readerKeys(node, key),
      args: [separator],
      parse,
      isRepeatable: true,
    }),
    { hasEnoughVotes: needsEveryVote, overtime },
  );
  await round.complete();
  const readers = [...found]
    .filter(([, nodes]) => nodes.length >= quorumSize(round.nodes))
    .map(([value, nodes]) => toReader(value, Math.min(...nodes)));
  return { ...(await inspect(call, name)), readers };
}

function toReader(value: string, remainingMs: number): Reader {
  const [, token = value, owner] = /^([^:]*):(.*)$/s.exec(value) ?? [];
  const reader = { token, remainingMs, ...(owner !== undefined && { owner }) };
  hideFromLogs(reader, "token");
  return reader;
}
