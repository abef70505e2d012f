import { readdirSync } from "node:fs";
import { createMarkdownRenderer, disposeMdItInstance } from "vitepress";
import { expect, it } from "vitest";
import { inRepository } from "../../../scripts/repository.mjs";
import { basePath } from "../src/base-path.ts";
import { resolveLink, rewriteLinks } from "../src/links.ts";
import { pageOf } from "../src/pages.ts";
import { fileAt, files, pages, readPage } from "./website.ts";

const documentation = pages.filter((page) => !page.startsWith("playground/"));

const attributesOf = (html: string, name: string): string[] =>
  [...html.matchAll(new RegExp(` ${name}="([^"]*)"`, "g"))].map(([, value]) => value!);

const anchors = new Map(pages.map((page) => [page, new Set(attributesOf(readPage(page), "id"))]));

/** Returns whether a link within the website leads to a file, and to a place in it. */
function leadsSomewhere(href: string, from: string): boolean {
  const { pathname, hash } = new URL(href, `http://localhost/`);
  const file = href.startsWith("#") ? from : fileAt(pathname);
  if (!file) return false;
  return hash === "" || anchors.get(file)!.has(decodeURIComponent(hash.slice(1)));
}

it.each(documentation)("links lead to pages and headings that exist: %s", (page) => {
  const links = attributesOf(readPage(page), "href").filter(
    (href) => !/^(https?|data):/.test(href),
  );
  expect(links).not.toEqual([]);
  expect(links.filter((href) => !leadsSomewhere(href, page))).toEqual([]);
});

it.each(documentation)("nothing is loaded from another website: %s", (page) => {
  const html = readPage(page);
  const loaded = [...html.matchAll(/<(?:link|script|img|iframe)\b[^>]*>/g)].flatMap(([tag]) => [
    ...attributesOf(tag, "href"),
    ...attributesOf(tag, "src"),
  ]);
  expect(loaded).not.toEqual([]);
  expect(loaded.filter((address) => !address.startsWith("data:") && !fileAt(address))).toEqual([]);
});

it("the sidebar lists every page of docs", () => {
  const [sidebar = ""] = readPage("reference/api.html").split("<main");
  const linked = new Set(attributesOf(sidebar, "href").map(fileAt));
  const docs = readdirSync(new URL("../../../docs", import.meta.url), { recursive: true });
  const documents = docs.map(String).filter((file) => file.endsWith(".md"));
  expect(documents).toContain("guides/fencing.md");
  const isMissing = (file: string) => !linked.has(pageOf(`docs/${file}`).replace(/md$/, "html"));
  expect(documents.filter(isMissing)).toEqual([]);
});

it("the website has neither a page nor a copy of a decision", () => {
  expect([...files].filter((file) => file.includes("decisions"))).toEqual([]);
});

it("a link to a decision leads to the repository, or becomes text if its address is not known", async () => {
  const href = "packages/core/decisions/local-queue.md#a-batch-skips-eight-tickets";
  const render = async (repository?: string) => {
    // VitePress would otherwise return the renderer that it has created before.
    disposeMdItInstance();
    const markdown = await createMarkdownRenderer(inRepository(), {
      config: (renderer) => rewriteLinks(renderer, repository),
    });
    return markdown.render(`A [streak](${href}) ends.`, { path: inRepository("ARCHITECTURE.md") });
  };
  expect(await render("https://example.com/redlatch")).toContain(
    `<a href="https://example.com/redlatch/blob/main/${href}"`,
  );
  expect(await render()).toBe("<p>A streak ends.</p>\n");
});

it("no page is in the sidebar twice", () => {
  const [sidebar = ""] =
    /<aside class="VPSidebar.*?<\/aside>/s.exec(readPage("reference/api.html")) ?? [];
  const links = attributesOf(sidebar, "href");
  expect(links).toContain(`${basePath}guides/once.html`);
  expect(links).toEqual([...new Set(links)]);
});

it("a link to a source file leads to the repository, or to a copy if its address is not known", () => {
  const resolve = (href: string, repository?: string) =>
    resolveLink(href, "apps/node-cron/README.md", repository);
  expect(resolve("src/job.ts", "https://example.com/redlatch")).toBe(
    "https://example.com/redlatch/blob/main/apps/node-cron/src/job.ts",
  );
  expect(resolve("src/job.ts")).toBe("/source/apps/node-cron/src/job.ts.txt");
  expect(resolve("../../benchmarks")).toBe("/benchmarks/index.md");
  expect(resolve("../../docs/guides/fencing.md#redis")).toBe("/guides/fencing.md#redis");
  expect(resolve("../playground/README.md")).toBe(`${basePath}playground/`);
});

it("a link at the start of a source line is not joined to the word before it", () => {
  const findJoined = (page: string) =>
    readPage(page).match(/\w+\W?<\/(code|strong)><a href/g) ?? [];
  expect(documentation.flatMap(findJoined)).toEqual([]);
});
