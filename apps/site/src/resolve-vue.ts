import type { Plugin } from "vite";
import { inRepository } from "./repository.ts";

/**
 * VitePress compiles each page to a module that imports Vue. Most pages lie outside this package and would not find it,
 * so this plugin looks for it as if the import were here.
 */
export const resolveVueForPages: Plugin = {
  name: "vue-for-pages",
  enforce: "pre",
  resolveId(source, importer) {
    if (!/^vue(\/|$)/.test(source) || !importer?.endsWith(".md")) return;
    return this.resolve(source, inRepository("apps/site/package.json"), { skipSelf: true });
  },
};
