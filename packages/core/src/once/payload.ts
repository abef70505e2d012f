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
  // On Node 20, a Blob adds a sixth to the CPU time of a call, so a text that must fit is not measured.
  if (text.length * MAX_BYTES_PER_UNIT <= MAX_BYTES) return text;
  const { size } = new Blob([text]);
  if (size <= MAX_BYTES) return text;
  throw new RangeError(
    `it has ${size} bytes, and may have ${MAX_BYTES}: store it elsewhere, and return its address`,
  );
}

/**
 * Returns a function that tests whether a stored payload has the same JSON as `value`. A tombstone has no value.
 *
 * @throws TypeError if `value` is not JSON.
 */
export function matchValue(value: unknown): (payload: string) => boolean {
  const text = stringify({ value }, `value must be what once has returned: ${JSON_TYPES}`);
  return (payload) =>
    payload !== "" && JSON.stringify({ value: decodePayload(payload).value }) === text;
}

function stringify(payload: Payload, errorMessage: string): string {
  try {
    return JSON.stringify(payload, throwIfLossy);
  } catch {
    throw new TypeError(errorMessage);
  }
}

/** JSON would drop functions, and turn NaN into null and a Map or a Response into `{}`. */
function throwIfLossy(_: string, value: unknown): unknown {
  const isJson =
    typeof value === "number"
      ? Number.isFinite(value)
      : /^\[object (Object|Array|String|Boolean|Null|Undefined)\]$/.test(
          Object.prototype.toString.call(value),
        );
  if (isJson) return value;
  throw new TypeError();
}

export const decodePayload = (text: string): Payload => JSON.parse(text);
