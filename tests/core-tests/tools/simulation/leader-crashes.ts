import { leaderCrash } from "@redlatch/testing/simulator";

/** The default durations of an election, and the timeout of a node that follows from them. */
export const TIMES = {
  leaseMs: 15_000,
  renewDeadlineMs: 10_000,
  retryPeriodMs: 2_000,
  nodeTimeoutMs: 750,
} as const;

/** Crashes one leader for each seed from 1 on. Returns for how many milliseconds nobody led, shortest first. */
export async function crashLeaders(count: number): Promise<number[]> {
  const gapsMs: number[] = [];
  for (let seed = 1; seed <= count; seed++) gapsMs.push(await leaderCrash({ seed, ...TIMES }));
  return gapsMs.sort((a, b) => a - b);
}

/** Describes the distribution in one line. */
export function describeQuantiles(gapsMs: readonly number[]): string {
  const at = (part: number): string =>
    `${gapsMs[Math.min(gapsMs.length - 1, Math.floor(part * gapsMs.length))]?.toFixed()} ms`;
  const parts = [0.5, 0.9, 0.99].map((part) => `${part * 100} % below ${at(part)}`);
  return `${gapsMs.length} leaders crashed. Nobody led for ${at(0)} to ${at(1)}: ${parts.join(", ")}`;
}
