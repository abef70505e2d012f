import { output } from "./command.mjs";

// Which tests the arguments of `npm test` choose.

/** Whether these arguments for vitest name projects or files. Those are looked for in all tiers. */
export async function namesFiles(args) {
  // vitest may not be installed yet when this module is loaded.
  const { parseCLI } = await import("vitest/node");
  const { filter, options } = parseCLI(["vitest", "run", ...args]);
  return filter.length > 0 || options.project !== undefined;
}

/** Lists the files that these arguments choose from a tier, as `{ file, projectName }`. */
export function listFiles(tier, args, { cwd, env }) {
  const list = ["exec", "vitest", "list", "--filesOnly", ...args, "--json"];
  return JSON.parse(output("pnpm", list, { cwd, env: { ...env, REDLATCH_TIER: tier } }));
}
