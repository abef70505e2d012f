import { fromByteString } from "./bytes.ts";
import type { Command } from "./command.ts";

const WITHOUT_KEYS = new Set([
  "dbsize",
  "echo",
  "flushall",
  "flushdb",
  "info",
  "keys",
  "ping",
  "publish",
  "time",
]);

/** All arguments of these commands are keys. Every other command has one key, which is its first argument. */
const WITH_SEVERAL_KEYS = new Set(["del", "exists", "mget", "unlink"]);

/**
 * Checks a command of a script.
 *
 * @throws Error if it has a key that is not declared. That is not a ReplyError, which `redis.pcall` would hide.
 */
export function checkKeysAreDeclared(
  { name }: Command,
  words: readonly string[],
  declared: readonly string[],
): void {
  if (WITHOUT_KEYS.has(name)) return;
  const last = WITH_SEVERAL_KEYS.has(name) ? words.length - 1 : 1;
  for (const key of words.slice(1, last + 1)) {
    if (declared.includes(key)) continue;
    throw new Error(
      `a script calls ${name.toUpperCase()} on the key "${fromByteString(key)}", which is not in its KEYS`,
    );
  }
}
