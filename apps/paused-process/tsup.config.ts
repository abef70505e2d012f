import { defineConfig } from "tsup";

export default defineConfig({
  entry: ["src/writer.ts"],
  format: ["esm"],
  clean: true,
  sourcemap: true,
});
