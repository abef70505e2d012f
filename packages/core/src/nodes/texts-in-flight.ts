import type { RedisNode } from "../base/redis-node.ts";
import type { Script } from "./script.ts";

/*
 * After a restart, a node answers every command of a batch with NOSCRIPT. If each of them were repeated with the text
 * of its script, a thousand calls would send megabytes.
 */

/**
 * A node that is not ordered may have several shards or connections, and each of them needs a text. So it gets this
 * many, and then one more with every so many commands.
 */
const UNORDERED_TEXTS = 32;

interface Texts {
  /** How many commands are on their way with the text. */
  inFlight: number;
  /** How many commands have gone without it since the last of these. */
  hashesBehind: number;
}

/** By node, and by the hash of a script. */
const textsByNode = new WeakMap<RedisNode, Map<string, Texts>>();

function getTexts(node: RedisNode, { sha }: Script): Texts {
  const byHash = textsByNode.getOrInsertComputed(node, () => new Map());
  return byHash.getOrInsertComputed(sha, () => ({ inFlight: 0, hashesBehind: 0 }));
}

/** Notes that a command brings the text of a script to a node, until that command is answered or fails. */
export function noteTextInFlight(node: RedisNode, script: Script, answer: Promise<unknown>): void {
  const texts = getTexts(node, script);
  texts.inFlight++;
  texts.hashesBehind = 0;
  const forget = (): void => {
    texts.inFlight--;
  };
  answer.then(forget, forget);
}

/** Notes that a command is repeated with the hash, because it is behind the text. */
export function noteHashBehindText(node: RedisNode, script: Script): void {
  getTexts(node, script).hashesBehind++;
}

/** Whether a command that is sent now will probably reach its server after the text of this script. */
export function isBehindText(node: RedisNode, script: Script): boolean {
  const { inFlight, hashesBehind } = getTexts(node, script);
  if (node.ordered) return inFlight > 0;
  return inFlight >= UNORDERED_TEXTS && hashesBehind < UNORDERED_TEXTS;
}
