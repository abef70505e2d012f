import { defineConfig } from "tsup";

export default defineConfig({
  entry: ["src/index.ts"],
  format: ["cjs"],
  target: "es2022",
  // `pnpm check` checks the types. Writing them needs only the smallest library.
  dts: { compilerOptions: { noCheck: true, lib: ["ES5"] } },
  // Lets `module.exports` be the class, in the code and in the types.
  footer: { js: "module.exports = module.exports.default;" },
  cjsInterop: true,
  clean: true,
});
