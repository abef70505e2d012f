import { isDeepStrictEqual } from "node:util";
import type { Deviation } from "./deviations.ts";
import type { Exchange, Run } from "./run.ts";

/** Equal in all but times, which may differ by the tolerance of the run. */
export function findDifferences(
  run: Run,
  deviations: readonly Deviation[] = [],
): readonly string[] {
  return run.exchanges.flatMap((exchange, index) => {
    if (alike(exchange, run)) return [];
    if (deviations.some((deviation) => deviation.covers(plainly(exchange)))) return [];
    const { command, real, memory } = plainly(exchange);
    const words = command.map((word) => JSON.stringify(word)).join(" ");
    const answers = `real: ${JSON.stringify(real)}; memory node: ${JSON.stringify(memory)}`;
    return [`#${index} ${words}\n   ${answers}`];
  });
}

/** An exchange with its errors as text: `(error) ERR …`. */
export interface PlainExchange {
  readonly command: readonly string[];
  readonly real: unknown;
  readonly memory: unknown;
}

const plainly = ({ command, real, memory }: Exchange): PlainExchange => ({
  command,
  real: plain(real),
  memory: plain(memory),
});

/** Errors as text, also inside of arrays. */
function plain(reply: unknown): unknown {
  if (reply instanceof Error) return `(error) ${reply.message}`;
  return Array.isArray(reply) ? reply.map(plain) : reply;
}

function alike(exchange: Exchange, { toleranceMs, tookMs }: Run): boolean {
  const { command, real, memory } = plainly(exchange);
  if (isDeepStrictEqual(real, memory)) return true;
  switch (command[0]) {
    case "PTTL":
      return near(real, memory, toleranceMs);
    case "TTL":
      // All times were set to whole seconds: only after half a second may one clock round up and the other down.
      return near(real, memory, tookMs > 400 ? 1 : 0);
    case "KEYS":
      return isDeepStrictEqual(sorted(real), sorted(memory));
    case "EVAL":
    case "EVALSHA":
      return sameHolding(real, memory, toleranceMs);
    default:
      return false;
  }
}

/** Negative answers are no times. */
function near(a: unknown, b: unknown, tolerance: number): boolean {
  if (typeof a !== "number" || typeof b !== "number" || a < 0 || b < 0) return false;
  // Beyond 2^53 both are rounded, in scripts to 14 digits.
  return Math.abs(a - b) <= tolerance + a * 1e-13;
}

const sorted = (reply: unknown): unknown => (Array.isArray(reply) ? reply.toSorted() : reply);

/** `held <remaining ms> <value>`, perhaps after `key <number>`. */
function sameHolding(a: unknown, b: unknown, toleranceMs: number): boolean {
  const [mine, other] = [a, b].map((reply) =>
    /^(key \d+ )?held (\d[\d.e+]*) (.*)$/s.exec(String(reply)),
  );
  return (
    !!mine &&
    !!other &&
    mine[1] === other[1] &&
    mine[3] === other[3] &&
    near(Number(mine[2]), Number(other[2]), toleranceMs)
  );
}
