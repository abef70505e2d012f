import { hideCredentials } from "../errors/reason.ts";

/** Escapes what would add lines, reorder the text or control the terminal. Other clients choose names and owners. */
const escapeControls = (text: string): string =>
  text.replace(
    /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/** Makes a text safe to show. It may contain a server's address that was given as the name of a lock. */
export const printable = (text: string): string =>
  escapeControls(text.replace(/(?<=(?:redis|valkey)[a-z+]*:\/\/)[^\s"]+/gi, hideCredentials));

/** Returns one line of JSON. `JSON.stringify` alone escapes only the control characters of ASCII. */
export const jsonLine = (value: object): string => `${escapeControls(JSON.stringify(value))}\n`;
