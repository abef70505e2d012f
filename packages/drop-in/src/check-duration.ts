import { formatValue } from "@redlatch/core/internal";

/**
 * Checks the duration of a lock before it is acquired. Rounding 0 or -1 up to the shortest TTL would soon admit a second
 * holder.
 *
 * @param name - The name of the argument in the replaced package.
 * @param durationMs - As the program has passed it. That may be a string, such as an empty environment variable.
 * @throws RangeError if it is 0 or less.
 */
export function checkDuration(name: string, durationMs: number): void {
  if (durationMs <= 0)
    throw new RangeError(`${name} must be more than 0 ms, got ${formatValue(durationMs)}`);
}
