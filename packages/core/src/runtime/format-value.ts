/** More of a text than this makes a message hard to read. */
const LONGEST = 100;

/** A value as errors show it. Never throws: not every object can be made a string. */
export function formatValue(value: unknown): string {
  if (typeof value === "string") return quote(value);
  return Object(value) === value ? Object.prototype.toString.call(value) : String(value);
}

/** A text, or its beginning. */
export const shorten = (text: string): string =>
  text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;

/** The same in quotation marks. `JSON.stringify` alone escapes no control character above U+001F. */
export const quote = (text: string): string => escapeControls(JSON.stringify(shorten(text)));

/** Escapes what would add lines, reorder the text or control the terminal. Other clients choose names and owners. */
export const escapeControls = (text: string): string =>
  text.replace(
    /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
