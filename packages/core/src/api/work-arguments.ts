import type { UsingOptions } from "../base/options.ts";
import { formatValue } from "../runtime/format-value.ts";

/** The last arguments of a call that runs work. */
export type WorkArguments<Work> = [work: Work] | [options: UsingOptions | undefined, work: Work];

/**
 * Returns the options and the work.
 *
 * @param usage - How to write the call, for errors.
 * @throws TypeError if the work is not a function, or comes before the options.
 */
export function readWorkArguments<Work>(
  args: WorkArguments<Work>,
  usage: string,
): [options: UsingOptions | undefined, work: Work] {
  const [options, work] = args.length === 1 ? [undefined, args[0]] : args;
  if (typeof options === "function" && typeof work !== "function")
    throw new TypeError(`the options must come before the work: ${usage}`);
  checkWork(work, usage);
  return [options, work];
}

/** @param usage - How to write the call, for the error. */
export function checkWork(work: unknown, usage: string): void {
  if (typeof work !== "function")
    throw new TypeError(`work must be a function, got ${formatValue(work)}: ${usage}`);
}
