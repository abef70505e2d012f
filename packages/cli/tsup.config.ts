import { defineConfig } from "tsup";
import { base, withLicences } from "../../tsup.base.ts";

export default defineConfig({
  ...base,
  // As a dependency, @exodus/bytes would load many files at each start.
  ...withLicences,
  entry: ["src/main.ts"],
  format: ["esm"],
  dts: false,
});
