import { fileURLToPath } from "node:url";
import { defineConfig } from "vite";
import tsconfig from "../../tsconfig.base.json" with { type: "json" };

const source = (folder: string, file = "index.ts"): string =>
  fileURLToPath(new URL(`../../packages/${folder}/${file}`, import.meta.url));

export default defineConfig({
  // The build can be copied into any folder of any site.
  base: "./",
  build: {
    target: tsconfig.compilerOptions.target.toLowerCase(),
    modulePreload: { polyfill: false },
  },
  // The sources, so that no package has to be built before.
  resolve: {
    alias: {
      "@redlatch/core/internal": source("core/src", "internal.ts"),
      "@redlatch/core": source("core/src"),
      "@redlatch/testing/simulator": source("testing/src/simulator"),
      "@redlatch/testing": source("testing/src"),
    },
  },
});
