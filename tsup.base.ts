import type { Options } from "tsup";
import { writeBundledLicences } from "./scripts/bundled-licences.mjs";

/**
 * The options from which each `tsup.config.ts` in `packages` starts. Each names its `entry`, where knip reads it. tsup
 * takes the target from the package's `tsconfig.json`.
 */
export const base: Options = {
  // Node can `require` an ES module, but Jest 30 needs a flag for that.
  format: ["esm", "cjs"],
  // `pnpm check` checks the types. Writing them needs only the smallest library.
  dts: { compilerOptions: { noCheck: true, lib: ["ES5"] } },
  // The published core does not export this module.
  noExternal: ["@redlatch/core/internal"],
  clean: true,
  sourcemap: true,
};

/** The options for a package that bundles other people's code. tsup bundles what is not in `dependencies`. */
export const withLicences: Options = {
  esbuildPlugins: [
    {
      name: "licences",
      setup({ onEnd }) {
        onEnd(({ metafile }) => {
          if (metafile) writeBundledLicences(process.cwd(), [metafile]);
        });
      },
    },
  ],
};
