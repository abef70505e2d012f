import { defineConfig } from "tsup";

export default defineConfig({
  entry: ["src/index.ts"],
  format: ["esm", "cjs"],
  target: "es2022",
  // The task `types` checks them.
  dts: { compilerOptions: { noCheck: true } },
  clean: true,
  sourcemap: true,
});
