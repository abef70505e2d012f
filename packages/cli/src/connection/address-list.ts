import { unquote } from "../arguments/unquote.ts";
import { UsageError } from "../errors/usage-error.ts";
import { type Address, parseAddress } from "./address.ts";

/** An address ends at a space or semicolon, unless that is part of its credentials. */
const WORD = /(?:["']?[a-z+]+:\/\/[^/?#\r\n]*@)?[^\s;]+/gi;

function endsWithSeed(address: string): boolean {
  const lastParameter = address.slice(Math.max(0, address.lastIndexOf("&")));
  return /[?&](sentinel|cluster)=/.test(lastParameter);
}

export const withoutComments = (text: string): string => text.replace(/(^|\s)#.*$/gm, "$1");

/**
 * Reads addresses that are separated by commas, semicolons, spaces or lines.
 *
 * @param source - Where they come from, for errors.
 * @throws UsageError with the number of the wrong address.
 */
export function parseAddressList(text: string, source: string): readonly Address[] {
  const words = withoutComments(text)
    .split(",")
    .flatMap((part) => unquote(part).match(WORD) ?? [""]);
  return words.map((word, index) => {
    try {
      if (endsWithSeed(words[index - 1] ?? "") && !word.includes("://"))
        throw new UsageError("would be another node: repeat &sentinel= or &cluster= before it");
      return parseAddress(unquote(word));
    } catch (error) {
      throw new UsageError(`${source}: address ${index + 1} ${(error as Error).message}`);
    }
  });
}
