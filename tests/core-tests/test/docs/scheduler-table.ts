import { editText } from "@redlatch/test-servers";
import { readPage } from "../procedures/manual.ts";

export type Run = Date | string;

/** The callback that the guide's table prints for a scheduler, with a body that passes the row's `run` to `start`. */
export function readSchedulerCode(scheduler: string): string {
  const rows = readPage("guides/scheduled-jobs.md")
    .replace(/\[(.+?)\]\(.+?\)/g, "$1")
    .split("\n")
    .map((line) => line.split("|").map((cell) => cell.trim().replaceAll("`", "")));
  const [, , callback, run] =
    rows.find(([, names]) => names?.split(", ").includes(scheduler)) ?? [];
  if (!callback || !run) throw new Error(`the guide's table has no row for ${scheduler}`);
  return editText(callback, ["…", `return start(${run})`]);
}

/** Makes the function or method that a scheduler's row prints. */
export function createCallback<Result>(
  scheduler: string,
  start: (run: Run) => Result,
): (...given: unknown[]) => Promise<Awaited<Result>> {
  const code = readSchedulerCode(scheduler);
  const callback = code.startsWith("async scheduled(") ? `{ ${code} }.scheduled` : code;
  return new Function("start", `return ${callback}`)(start);
}
