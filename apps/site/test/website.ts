import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Page } from "playwright-core";
import { basePath } from "../src/base-path.ts";

const dist = fileURLToPath(new URL("../dist/", import.meta.url));

/** All files and folders of the website. */
export const files: ReadonlySet<string> = new Set(
  readdirSync(dist, { recursive: true, encoding: "utf8" }),
);

/** Where a browser finds the start page. */
export const ADDRESS = `http://redlatch.test${basePath}`;

/** The HTML files of the website, as `serverless/aws-lambda.html`. */
export const pages: readonly string[] = [...files].filter((file) => file.endsWith(".html"));

export const readPage = (page: string): string => readFileSync(join(dist, page), "utf8");

/** Returns the file that a static host sends for a path, or undefined if there is none. */
export function fileAt(path: string): string | undefined {
  if (!path.startsWith(basePath)) return undefined;
  const file = decodeURI(path.slice(basePath.length)).replace(/(^|\/)$/, "$1index.html");
  return files.has(file) ? file : undefined;
}

/** Makes the website available to a page of a browser, without a server, and nothing else. */
export async function serveTo(page: Page): Promise<void> {
  await page.route("**/*", (route) => {
    const { origin, pathname } = new URL(route.request().url());
    const file = ADDRESS.startsWith(origin) ? fileAt(pathname) : undefined;
    return file ? route.fulfill({ path: join(dist, file) }) : route.abort();
  });
}
