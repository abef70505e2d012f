// Jest's jsdom lacks the global classes.
import { TextDecoder, TextEncoder } from "@kayahr/text-encoding/no-encodings";

/*
 * Redis strings are bytes. Inside the memory node a string is a "byte string": one UTF-16 unit per byte,
 * so that lengths, comparisons and Lua's string functions count as Redis does. ASCII text is its own
 * byte string, which makes both directions free for almost everything.
 */

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** Converts text to a byte string (UTF-8). A lone surrogate becomes U+FFFD. */
export function toByteString(text: string): string {
  return isAscii(text) ? text : fromBytes(encoder.encode(text));
}

/** Converts a byte string to text. Like in a driver, bytes that are not UTF-8 become U+FFFD. */
export function fromByteString(bytes: string): string {
  return isAscii(bytes) ? bytes : decodeText(toBytes(bytes));
}

/** Converts UTF-8 to text. Like in a driver, a byte order mark stays. */
export function decodeText(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** Converts a byte string to bytes. */
export function toBytes(bytes: string): Uint8Array {
  return new Uint8Array(bytes.length).map((_, index) => bytes.charCodeAt(index));
}

function fromBytes(bytes: Uint8Array): string {
  return bytes.reduce((text, byte) => text + String.fromCharCode(byte), "");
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
