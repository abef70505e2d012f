import { defineConfig } from "tsup";

export default defineConfig({
  entry: ["src/index.ts"],
  // One format, so that `import` and `require` give the same classes.
  format: ["cjs"],
  target: "es2022",
  // `pnpm check` checks the types. Writing them needs only the smallest library.
  dts: { compilerOptions: { noCheck: true, lib: ["ES5"] } },
  clean: true,
  // Deno needs the prefix `node:`.
  removeNodeProtocol: false,
});
