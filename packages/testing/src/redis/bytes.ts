import { decodeUtf8, encodeUtf8 } from "./utf8.ts";

/*
 * Redis strings are bytes. Inside the memory node a string is a "byte string": one UTF-16 unit per byte,
 * so that lengths, comparisons and Lua's string functions count as Redis does. ASCII text is its own
 * byte string, which makes both directions free for almost everything.
 */

/** Converts text to a byte string (UTF-8). */
export function toByteString(text: string): string {
  return isAscii(text) ? text : encodeUtf8(text);
}

/** Converts a byte string to text. Like in a driver, bytes that are not UTF-8 become U+FFFD. */
export function fromByteString(bytes: string): string {
  return isAscii(bytes) ? bytes : decodeUtf8(bytes);
}

/** Converts a byte string to bytes. */
export function toBytes(bytes: string): Uint8Array {
  return Uint8Array.from(bytes, (unit) => unit.charCodeAt(0));
}

// For strings as short as keys and tokens, a loop is twice as fast as a regular expression. For the text of a
// script it is the other way round.
function isAscii(text: string): boolean {
  if (text.length > 200) return !/[\u0080-\uffff]/.test(text);
  for (let index = 0; index < text.length; index++) {
    if (text.charCodeAt(index) > 0x7f) return false;
  }
  return true;
}
