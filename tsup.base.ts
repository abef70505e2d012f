import type { Options } from "tsup";

/** The options from which each `tsup.config.ts` in `packages` starts. Each names its `entry`, where knip reads it. */
export const base: Options = {
  format: ["esm", "cjs"],
  target: "es2022",
  // `pnpm check` checks the types. Writing them needs only the smallest library.
  dts: { compilerOptions: { noCheck: true, lib: ["ES5"] } },
  // The published core does not export this module.
  noExternal: ["@redlatch/core/internal"],
  clean: true,
  sourcemap: true,
};
