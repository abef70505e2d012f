import { stringifyWithin } from "./bounded-json.ts";

/** How large a value and its fingerprint may be together as JSON. Each call reads them from every node. */
const MAX_BYTES = 262_144;

/** The most bytes that UTF-8 needs for one UTF-16 unit. */
const MAX_BYTES_PER_UNIT = 3;

/** A value that is undefined is left out. */
export interface Payload {
  readonly fingerprint?: string | undefined;
  readonly value?: unknown;
}

const JSON_TYPES = "plain objects, arrays, strings, finite numbers, booleans, null or undefined";

/** @throws Error that says what is wrong, and shows nothing of the value. */
export function encodePayload(payload: Payload): string {
  const text = stringify(payload, `it is not JSON: return ${JSON_TYPES}`);
  if (text !== undefined && fits(text)) return text;
  throw new RangeError(
    `it has more than ${MAX_BYTES} bytes: store it elsewhere, and return its address`,
  );
}

function fits(text: string): boolean {
  // A Blob is slow to create, so a text that must fit is not measured.
  return text.length * MAX_BYTES_PER_UNIT <= MAX_BYTES || new Blob([text]).size <= MAX_BYTES;
}

/**
 * Returns a function that tests whether a stored payload has the same JSON as `value`. A tombstone has no value,
 * and no payload has one that is too large.
 *
 * @throws TypeError if `value` is not JSON.
 */
export function matchValue(value: unknown): (payload: string) => boolean {
  const text = stringify({ value }, `value must be what once has returned: ${JSON_TYPES}`);
  return (payload) =>
    payload !== "" && JSON.stringify({ value: decodePayload(payload).value }) === text;
}

/** Returns undefined if it is clear early on that the text is too long. */
function stringify(payload: Payload, errorMessage: string): string | undefined {
  try {
    return stringifyWithin(payload, MAX_BYTES);
  } catch {
    throw new TypeError(errorMessage);
  }
}

export const decodePayload = (text: string): Payload => JSON.parse(text);
