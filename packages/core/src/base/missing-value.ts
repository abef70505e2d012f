import { quote } from "../runtime/format-value.ts";
import { checkOption, NAME } from "./validate.ts";

/**
 * What a template literal makes of a missing value, or of an object. It counts only as a whole part between colons,
 * because a path, a query or JSON may contain the same word. No try reads past the next colon, so the time is linear.
 */
const MISSING_VALUE = /(?:^|:)(undefined|null|NaN|\[object [^:]*\])(?=:|$)/;

/**
 * Checks a text that tells callers apart, so that those who share it by mistake would get each other's result, run or
 * lock. The error shows only the wrong part, because the rest may be a secret.
 *
 * @throws TypeError for a text such as `user:undefined` or `user:`, and for anything but a non-empty string.
 * @throws RangeError if the text is too long.
 */
export function checkIdentifier(name: string, text: string): void {
  checkOption(name, text, NAME);
  const mistake = describeMissingValue(text);
  if (mistake === undefined) return;
  throw new TypeError(
    `${name} ${mistake}, so unrelated calls would share it: check the values from which you build it. Write an optional one as value ?? "none", and free text as encodeURIComponent(JSON.stringify(text))`,
  );
}

function describeMissingValue(text: string): string | undefined {
  const part = MISSING_VALUE.exec(text)?.[1];
  if (part !== undefined) return `has the part ${quote(part)}`;
  // After several colons, an empty part can be right, as in the IPv6 network `2001:db8::`.
  if (text.indexOf(":") === text.length - 1) return "has nothing after its colon";
  return undefined;
}
