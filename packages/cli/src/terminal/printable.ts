import { escapeControls } from "@redlatch/core/internal";
import { hideCredentials } from "../errors/reason.ts";

/** What follows the `//` of a Redis address, whose password may have any character. */
const REDIS_ADDRESS = /(?<=(?:redis|valkey)[a-z+]*:\/\/)\S+/gi;

/** The same for any URL, such as a REST address. An `@` after a plain host stays, as in `https://example.com/@ann`. */
const OTHER_ADDRESS = /(?<=:\/\/)(?![\w.-]+(?::\d+)?[/?#])\S+/g;

/** An address can also have its passwords in the parameters `password` and `sentinelPassword`. */
const PASSWORD_PARAMETER = /([?&](?:sentinel)?password=)[^\s&]*[^\s&"]/gi;

/** A text may contain a server's address that was given as the name of a lock. */
const withoutCredentials = (text: string): string =>
  text
    .replace(PASSWORD_PARAMETER, "$1***")
    .replace(REDIS_ADDRESS, hideCredentials)
    .replace(OTHER_ADDRESS, hideCredentials);

/** Makes a text safe to show: it has no control characters, and no passwords in URLs. */
export const printable = (text: string): string => escapeControls(withoutCredentials(text));

/** Returns one line of JSON that is as safe. `JSON.stringify` alone escapes only the control characters of ASCII. */
export function jsonLine(value: object): string {
  const json = JSON.stringify(value, (_, member) =>
    typeof member === "string" ? withoutCredentials(member) : member,
  );
  return `${escapeControls(json)}\n`;
}
