import { cpSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vitepress";
import { basePath } from "../src/base-path.ts";
import { addImageSizes, readImageSize } from "../src/images.ts";
import { copiedFiles, copyOf, rewriteLinks } from "../src/links.ts";
import { excludedFiles, pageOf } from "../src/pages.ts";
import { inRepository, repositoryAddress } from "../src/repository.ts";
import { resolveVueForPages } from "../src/resolve-vue.ts";
import { search } from "../src/search.ts";
import { sidebar } from "../src/sidebar.ts";
import { headingAnchor } from "../src/slug.ts";
import { markWideTables } from "../src/tables.ts";

const repository = repositoryAddress();
const inSite = (...parts: string[]): string => inRepository("apps/site", ...parts);

export default defineConfig({
  title: "Redlatch",
  description: "Distributed locks for JavaScript on Redis",
  lang: "en",
  base: basePath,
  head: [["link", { rel: "icon", type: "image/svg+xml", href: `${basePath}icon.svg` }]],

  srcDir: inRepository(),
  // Hidden folders have no pages, but VitePress would still read all their entries.
  srcExclude: [...excludedFiles, "**/.*/**"],
  rewrites: pageOf,
  outDir: inSite("dist"),
  cacheDir: inSite(".cache"),
  vite: {
    configFile: false,
    publicDir: inRepository("apps/playground/public"),
    plugins: [resolveVueForPages],
  },

  markdown: {
    anchor: { slugify: headingAnchor },
    // The text is GitHub's Markdown. This would read more into it.
    attrs: { disable: true },
    languageAlias: { crontab: "sh" },
    config(markdown) {
      rewriteLinks(markdown, repository);
      addImageSizes(markdown);
      markWideTables(markdown);
      // Vue drops a line break between two elements, which would join their words.
      markdown.renderer.rules["softbreak"] = () => " ";
    },
  },

  themeConfig: {
    logo: { src: "/icon.svg", ...readImageSize(inRepository("apps/playground/public/icon.svg")) },
    nav: [
      { text: "Guide", link: "/getting-started" },
      { text: "Reference", link: "/reference/api" },
      { text: "Playground", link: "/playground/", target: "_self" },
    ],
    sidebar,
    outline: [2, 3],
    search,
    externalLinkIcon: true,
    notFound: {
      title: "There is no such page",
      quote: "The address may be misspelt, or the page has moved. Try the search.",
      linkText: "Start page",
    },
    ...(repository && {
      socialLinks: [{ icon: "github", link: repository }],
      editLink: { pattern: `${repository}/edit/main/:path`, text: "Edit this page" },
    }),
  },

  buildEnd({ outDir }) {
    for (const file of copiedFiles) cpSync(inRepository(file), join(outDir, copyOf(file)));
    cpSync(inRepository("apps/playground/dist"), join(outDir, "playground"), { recursive: true });
  },
});
