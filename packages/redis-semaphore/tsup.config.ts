import { defineConfig } from "tsup";
import { base } from "../../tsup.base.ts";

export default defineConfig({
  ...base,
  entry: ["src/index.ts"],
  // One format, so that `import` and `require` give the same classes.
  format: ["cjs"],
  // Deno needs the prefix `node:`.
  removeNodeProtocol: false,
  sourcemap: false,
});
