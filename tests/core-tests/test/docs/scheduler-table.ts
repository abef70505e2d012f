import { readPage } from "../procedures/manual.ts";

/** The two cells of a scheduler in the guide's table: how its callback begins, and the expression for `run`. */
export function readSchedulerRow(scheduler: string): { callback: string; run: string } {
  const rows = readPage("guides/recipes.md")
    .split("\n")
    .map((line) => line.split("|").map((cell) => cell.trim().replaceAll("`", "")));
  const [, , callback, run] = rows.find(([, name]) => name === scheduler) ?? [];
  if (!callback || !run) throw new Error(`the guide's table has no row for ${scheduler}`);
  return { callback, run };
}
