import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { type BrowserContextOptions, chromium } from "playwright-core";

const dist = fileURLToPath(new URL("../dist/", import.meta.url));

/** Where the browser finds the build. It is in a folder of a site, as it can be when it is deployed. */
const ADDRESS = "http://playground.test/some/folder/";

/** Starts a browser that gets the built page without a server, and nothing from elsewhere. */
export async function openBrowser(executablePath: string) {
  const browser = await chromium.launch({ executablePath });
  return {
    close: () => browser.close(),

    /** Opens the page at the part of the address behind `#`. `problems` collects everything that goes wrong. */
    async open(hash: string, options?: BrowserContextOptions) {
      const context = await browser.newContext({
        viewport: { width: 1280, height: 900 },
        ...options,
      });
      const page = await context.newPage();
      const problems: string[] = [];
      page.on("console", (message) => problems.push(`${message.type()}: ${message.text()}`));
      page.on("pageerror", (error) => problems.push(String(error)));
      await page.route("**/*", async (route) => {
        const url = route.request().url();
        const path = dist + (url.split(/[?#]/)[0]!.slice(ADDRESS.length) || "index.html");
        if (url.startsWith(ADDRESS) && existsSync(path)) return route.fulfill({ path });
        problems.push(`not part of the build: ${url}`);
        return route.abort();
      });
      await page.goto(ADDRESS + hash);
      return { page, problems };
    },
  };
}
