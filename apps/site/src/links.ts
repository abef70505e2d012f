import { readdirSync, statSync } from "node:fs";
import { posix } from "node:path";
import type { MarkdownRenderer } from "vitepress";
import { basePath } from "./base-path.ts";
import { pageOf } from "./pages.ts";
import { inRepository } from "./repository.ts";

/** The address of the playground, which is a page of its own and not made by VitePress. */
const playground = `${basePath}playground/`;

/** Files that pages link to and that are no pages. The build copies them into the site. */
export const copiedFiles = new Set<string>();

/** The name under which a source file is copied. Browsers show a `.txt`, but would download a `.ts`. */
export const copyOf = (file: string): string => `source/${file}.txt`;

/** Decisions are for maintainers, so the site has neither a page nor a copy of them. */
const DECISION = /^packages\/[^/]+\/decisions\//;

/**
 * Returns where a link of the file `from` leads in the site: to a page, to the repository if its address is known, or
 * to a copy of the file. Returns undefined for a decision if the repository's address is not known.
 */
export function resolveLink(
  href: string,
  from: string,
  repository: string | undefined,
): string | undefined {
  if (/^(\w+:|#)/.test(href)) return href;
  const [path = "", anchor] = href.split("#");
  const file = posix.join(posix.dirname(from), path);
  if (file === "apps/playground/README.md") return playground;
  const fragment = anchor ? `#${anchor}` : "";
  if (DECISION.test(file)) return repository && `${repository}/blob/main/${file}${fragment}`;
  if (file.endsWith(".md")) return `/${pageOf(file)}${fragment}`;
  if (statSync(inRepository(file)).isDirectory()) return `/${pageOf(firstPageIn(file))}`;
  if (repository) return `${repository}/blob/main/${file}`;
  copiedFiles.add(file);
  return `/${copyOf(file)}`;
}

function firstPageIn(folder: string): string {
  const page = readdirSync(inRepository(folder)).find((name) => name.endsWith(".md"));
  if (!page) throw new Error(`a link leads to ${folder}, which contains no page`);
  return posix.join(folder, page);
}

/** Makes the links of Markdown files, which lead to other files of the repository, lead to pages of the site. */
export function rewriteLinks(markdown: MarkdownRenderer, repository: string | undefined): void {
  markdown.core.ruler.push("links_of_the_repository", ({ tokens, env }) => {
    // `path` is the page's, if the page has another name than its file.
    const from: string | undefined = env.realPath ?? env.path;
    if (!from) return;
    const file = posix.relative(inRepository(), from);
    for (const inline of tokens.map(({ children }) => children ?? [])) {
      for (const link of inline.filter(({ type }) => type === "link_open")) {
        const target = resolveLink(link.attrGet("href") ?? "", file, repository);
        if (target) link.attrSet("href", target);
        else removeLink(inline, inline.indexOf(link));
        // Without a target, VitePress would look for a page of its own there.
        if (target === playground) link.attrSet("target", "_self");
      }
    }
  });
}

/** Removes the link that opens at `start`, and keeps its text. VitePress would report a hidden link as dead. */
function removeLink(tokens: { type: string }[], start: number): void {
  const end = tokens.findIndex(({ type }, index) => index > start && type === "link_close");
  tokens.splice(end, 1);
  tokens.splice(start, 1);
}
