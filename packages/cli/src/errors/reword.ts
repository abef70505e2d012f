import { formatDuration } from "../arguments/duration.ts";

/** What the library says to programs, and the same for users of the command line. */
const REWORDINGS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/restartGuard(?= differs| needs| does not work|\))/g, "REDLATCH_RESTART_GUARD"],
  [
    /If no earlier lease is still valid, call trustNodes\(\)/g,
    "That ends by itself, and redlatch run --wait can wait for it",
  ],
  [/, or call trustNodes\(\)/g, ", which starts a quarantine"],
  [/choose another keyPrefix/g, "choose another name, or another REDLATCH_KEY_PREFIX"],
  [/half of ttlMs/g, "half of --ttl"],
  [/a ttlMs of (\d+)/g, "a --ttl of $1ms"],
  [/replicas \(minReplicas\)/g, "replicas (--min-replicas)"],
  [/too slow for the node's timeoutMs/g, "too slow"],
];

/** The marker of a restart guard begins with its duration in milliseconds. */
const STORED_GUARD = /\(found (\d+)(-durable)?:\w*\)/g;

/** Replaces the library's options and methods in a message with flags, variables and steps of the command line. */
export function reword(message: string): string {
  let text = message.replace(STORED_GUARD, (_, ms: string, durable: string | undefined) => {
    const stored = formatDuration(Number(ms)) + (durable ? ",durable" : "");
    return `(the stored one is ${stored})`;
  });
  for (const [pattern, replacement] of REWORDINGS) text = text.replace(pattern, replacement);
  return text;
}
