/** The Markdown file of the start page. */
const START_PAGE = "apps/site/start-page.md";

/** Markdown files that are not pages of the site: they are for readers of the repository or of npm. */
export const excludedFiles: readonly string[] = [
  "apps/playground/README.md",
  "benchmarks/results/**",
  "packages/**",
];

/**
 * Returns the page that a Markdown file of the repository becomes, as `guides/fencing.md` or `benchmarks/index.md`. The
 * contents of `docs` are at the top, and a README is the first page of its folder.
 */
export function pageOf(file: string): string {
  if (file === START_PAGE) return "index.md";
  if (file === "README.md") return "getting-started.md";
  if (file === "docs/README.md") return "manual.md";
  return file
    .replace(/^docs\//, "")
    .replace(/README\.md$/, "index.md")
    .toLowerCase();
}
