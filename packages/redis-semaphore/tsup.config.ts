import { defineConfig } from "tsup";

export default defineConfig({
  entry: ["src/index.ts"],
  // One format, so that `import` and `require` give the same classes.
  format: ["cjs"],
  target: "es2022",
  // `pnpm check` checks the types. Writing them needs only the smallest library.
  dts: { compilerOptions: { noCheck: true, lib: ["ES5"] } },
  clean: true,
  sourcemap: true,
  // The engine comes from the core's sources. Its build would be a second copy.
  esbuildOptions(options) {
    options.alias = { "@redlatch/core": "../core/src/index.ts" };
  },
  // Deno needs the prefix `node:`.
  removeNodeProtocol: false,
});
