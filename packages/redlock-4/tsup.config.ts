import { defineConfig } from "tsup";
import { base } from "../../tsup.base.ts";

export default defineConfig({
  ...base,
  entry: ["src/index.ts"],
  format: ["cjs"],
  // Lets `module.exports` be the class, in the code and in the types.
  footer: { js: "module.exports = module.exports.default;" },
  cjsInterop: true,
  sourcemap: false,
});
