import { defineConfig } from "tsup";
import { base, withLicences } from "../../tsup.base.ts";

export default defineConfig({
  ...base,
  // The libraries for UTF-8 and SHA-1 are only ES modules, which Jest cannot require.
  ...withLicences,
  entry: {
    index: "src/index.ts",
    conformance: "src/conformance.ts",
    simulator: "src/simulator/index.ts",
  },
});
