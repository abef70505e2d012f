import type { Command } from "@redlatch/core";

const MASK = "***";

/** A token has at least 128 bits. A shorter access token is a word that somebody has chosen. */
const MIN_TOKEN_LENGTH = 16;

/** A server may cut a token off, or escape some of its characters. A part of this length rarely occurs by chance. */
const PART_LENGTH = 6;

/** How much of a text is searched for parts of tokens. It is far more than an error shows. */
const MAX_TEXT_LENGTH = 4_000;

/** Other data of the application, such as a result of `once`, may have secrets of its own. */
const LONG_WORDS = /\w{16,}/g;

/** The keys of a script, and the token of the lock for which it runs. */
interface ScriptCall {
  readonly keys: readonly string[];
  readonly token: string;
}

/** Returns the beginning of a text, without the secrets that it quotes from a request. */
export function maskSecrets(
  text: string,
  accessToken: string,
  commands: readonly Command[],
): string {
  let masked = text;
  for (const word of new Set(commands.flatMap(findLongWords)))
    masked = masked.replaceAll(word, MASK);

  const lockTokens = commands.map((command) => readScriptCall(command).token);
  const tokens = [accessToken, ...lockTokens].filter(({ length }) => length >= MIN_TOKEN_LENGTH);
  masked = maskParts(masked.slice(0, MAX_TEXT_LENGTH), listParts(tokens));
  // A short access token comes last, because it may occur inside a lock's token.
  return masked.replaceAll(accessToken, MASK);
}

/**
 * Finds the token by its position, because a key or a host name can look just like one. The first argument of a script
 * is the lock's value: `token` or `token:owner`. The core sends no token in other commands.
 */
function readScriptCall([name, _script, keyCount, ...rest]: Command): ScriptCall {
  if (!name.startsWith("EVAL")) return { keys: [], token: "" };
  const value = rest[Number(keyCount)] ?? "";
  const [token = ""] = value.split(":");
  return { keys: rest.slice(0, Number(keyCount)), token };
}

/** Leaves out the words of keys, which are no secret, and those of the token, which is masked as a whole. */
function findLongWords(command: Command): string[] {
  const { keys, token } = readScriptCall(command);
  const excluded = [...keys, token].join(" ");
  const words = command.join(" ").match(LONG_WORDS) ?? [];
  return words.filter((word) => !excluded.includes(word));
}

/** Lists all parts of the tokens, as they are and as the JSON of the request has them. */
function listParts(tokens: readonly string[]): Set<string> {
  const escapedTokens = tokens.map((token) => JSON.stringify(token).slice(1, -1));
  const parts = new Set<string>();
  for (const token of new Set([...tokens, ...escapedTokens])) {
    for (let end = PART_LENGTH; end <= token.length; end++)
      parts.add(token.slice(end - PART_LENGTH, end));
  }
  return parts;
}

/** Parts that overlap get one mask. */
function maskParts(text: string, parts: ReadonlySet<string>): string {
  let masked = "";
  let maskEnd = 0;
  for (let index = 0; index < text.length; index++) {
    const isPart = parts.has(text.slice(index, index + PART_LENGTH));
    if (index >= maskEnd) masked += isPart ? MASK : text[index];
    if (isPart) maskEnd = index + PART_LENGTH;
  }
  return masked;
}
