import { requireProgram } from "@redlatch/test-servers";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { errorCodes, unreachableReasons } from "./error-names.ts";
import { ADDRESS, fileAt, pages, readPage, serveTo } from "./website.ts";

describe("the website in Chromium", () => {
  let browser: Browser;
  let page: Page;
  let complaints: string[];

  beforeAll(async () => {
    browser = await chromium.launch({ executablePath: requireProgram("chromium") });
  });
  afterAll(() => browser?.close());

  beforeEach(async () => {
    complaints = [];
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await serveTo(page);
    page.on("pageerror", (error) => complaints.push(`${page.url()}: ${error}`));
    page.on("console", (message) => {
      if (message.type() === "error") complaints.push(`${page.url()}: ${message.text()}`);
    });
  });
  afterEach(async () => {
    await page.close();
    expect(complaints).toEqual([]);
  });

  /** Opens a page and waits until its scripts run. */
  async function open(path = ""): Promise<void> {
    await page.goto(ADDRESS + path, { waitUntil: "domcontentloaded" });
    // Vue sets this when it has taken over the page.
    await page.waitForFunction(() => "__vue_app__" in document.querySelector("#app")!);
  }

  /** Types a query into the open search, and returns the titles of the hits. */
  async function searchFor(query: string): Promise<string[]> {
    // The hits of the previous query stay until the new ones replace them.
    await page.getByRole("searchbox").fill("");
    await page.getByRole("option").first().waitFor({ state: "detached" });
    await page.getByRole("searchbox").fill(query);
    await page.getByRole("option").first().waitFor();
    return page.getByRole("option").allInnerTexts();
  }

  /** Holds back the responses to all requests for images. Returns a function that sends them and awaits the images. */
  async function holdBackImages(): Promise<() => Promise<void>> {
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route("**/*", async (route) => {
      if (route.request().resourceType() === "image") await released;
      await route.fallback();
    });
    return async () => {
      release();
      await page.evaluate(() => Promise.all([...document.images].map((image) => image.decode())));
    };
  }

  it("the search finds a page, by keyboard alone", async () => {
    await open();
    await page.keyboard.press("Control+k");
    await page.getByRole("searchbox").fill("fencing tokens");
    await page.getByRole("option").first().waitFor();
    // A result for the beginning of a page shows only the title. Any edit of the manual can change its rank.
    const results = await page.getByRole("option").allInnerTexts();
    const place = results.findIndex((text) => /^[#\s]*Fencing tokens\s*$/.test(text));
    expect(place).not.toBe(-1);
    for (let step = 0; step < place; step++) await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { level: 1, name: "Fencing tokens" }).waitFor();
  });

  it("the search for cron finds the guide to scheduled jobs", async () => {
    await open();
    await page.keyboard.press("Control+k");
    expect(await searchFor("cron")).toContainEqual(expect.stringMatching(/Scheduled jobs\s*$/));
  });

  it.each([...errorCodes, ...unreachableReasons])(
    "the search for %s lists Handling errors among its first three hits",
    async (name) => {
      await open();
      await page.keyboard.press("Control+k");
      const lowerCase = name.toLowerCase();
      for (const query of new Set([name, lowerCase, lowerCase.replaceAll("_", " ")])) {
        const hits = await searchFor(query);
        expect.soft(hits.slice(0, 3).join(), query).toContain("Handling errors");
      }
    },
  );

  it("the search recognises an error code in a pasted line and in the name of its class", async () => {
    await open();
    await page.keyboard.press("Control+k");
    for (const query of ["code: 'LEASE_LOST',", "`RESOURCE_HELD`", "ResourceHeldError"]) {
      const hits = await searchFor(query);
      expect.soft(hits.slice(0, 3).join(), query).toContain("Handling errors");
    }
  });

  it("the search does not prefer Handling errors for a query that only resembles a code or reason", async () => {
    await open();
    await page.keyboard.press("Control+k");
    for (const query of ["lease", "close", "paused", "pause after a restart"]) {
      const [first] = await searchFor(query);
      expect.soft(first, query).not.toContain("Handling errors");
    }
  });

  describe.each([
    { width: 1280, colorScheme: "light" },
    { width: 390, colorScheme: "dark" },
  ] as const)("at a width of $width pixels, in $colorScheme mode", ({ width, colorScheme }) => {
    beforeEach(async () => {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
    });

    it("a link to a heading below the charts shows that heading, even if they load late", async () => {
      const [, anchor] = /<img [^>]*>(?!.*<img ).*?<h\d id="([^"]+)"/s.exec(
        readPage("why/comparison.html"),
      )!;
      const loadImages = await holdBackImages();
      await open(`why/comparison.html#${anchor}`);
      // Chromium can make up for a shift by scrolling, which would hide the fault.
      await page.addStyleTag({ content: "* { overflow-anchor: none }" });
      await page.waitForFunction(() => scrollY > 0);
      await loadImages();
      const { y } = (await page.locator(`[id="${anchor}"]`).boundingBox())!;
      expect(y).toBeGreaterThan(0);
      expect(y).toBeLessThan(200);
    });

    it.each(pages.filter((name) => /class="[^"]*\bvp-doc\b.*<img /s.test(readPage(name))))(
      "images reserve their size, and keep their proportions: %s",
      async (name) => {
        const measureImages = () =>
          page.evaluate(() =>
            [...document.images].map(({ alt, width, height, naturalWidth, naturalHeight }) => ({
              box: { alt, width, height },
              proportionalHeight: (width * naturalHeight) / naturalWidth,
            })),
          );
        const loadImages = await holdBackImages();
        await open(name);
        const before = await measureImages();
        await loadImages();
        const after = await measureImages();
        expect(before.map(({ box }) => box)).toEqual(after.map(({ box }) => box));
        for (const { box, proportionalHeight } of after) {
          expect(Math.abs(box.height - proportionalHeight), box.alt).toBeLessThan(1);
        }
      },
    );
  });

  it("the dark mode stays on the next page", async () => {
    const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    await open();
    const light = await background();
    await page.getByRole("switch").first().click();
    await open("guides/fencing.html");
    expect(await background()).not.toBe(light);
  });

  it("the start page leads to the playground", async () => {
    await open();
    await page.getByRole("link", { name: "Try it in the playground" }).click();
    await page.waitForURL("**/playground/");
  });

  it("Get started shows how to install and a lock without scrolling", async () => {
    await open();
    await page.getByRole("link", { name: "Get started" }).click();
    await page.waitForURL("**/getting-started.html#quick-start");
    await page.getByRole("heading", { name: "Quick start" }).waitFor();
    await page.waitForFunction(() => scrollY > 0);
    for (const hasText of ["npm install", "redlock.using("]) {
      const line = page.locator("main pre .line", { hasText }).first();
      const { y, height } = (await line.boundingBox())!;
      expect(y, hasText).toBeGreaterThan(0);
      expect(y + height, hasText).toBeLessThan(page.viewportSize()!.height);
    }
  });

  it("every story of the playground links to a heading of a guide", async () => {
    await page.goto(`${ADDRESS}playground/`);
    const stories = page.locator('.stories a[href^="#story="]');
    await stories.first().waitFor();
    for (const story of await stories.all()) {
      await story.click();
      await story.and(page.locator("[aria-current]")).waitFor();
      const href = await page.getByRole("link", { name: "Guide:" }).getAttribute("href");
      const { pathname, hash } = new URL(href!, page.url());
      const file = fileAt(pathname);
      expect(file && readPage(file).includes(` id="${hash.slice(1)}"`), href!).toBe(true);
    }
  });

  it("a wide table shows its cells one below the other on a phone, with their headings", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await open("reference/api.html");
    const cell = page.locator('main td[data-heading="default"]').first();
    expect((await cell.boundingBox())!.width).toBeGreaterThan(300);
    const label = await cell.evaluate((element) => getComputedStyle(element, "::before").content);
    expect(label).toContain("default");
  });

  it("no page and no table is cut off on a phone", async () => {
    // Narrower than most phones, which have 390 pixels.
    await page.setViewportSize({ width: 360, height: 740 });
    await open("getting-started.html");
    const cutOff = await page.evaluate(async (names) => {
      const found: string[] = [];
      for (const name of names) {
        // Much faster than to open each page: they share their styles.
        const html = await (await fetch(name)).text();
        document.body.innerHTML = new DOMParser().parseFromString(html, "text/html").body.innerHTML;
        // A table scrolls by itself, so it does not make its page wider.
        for (const element of [document.documentElement, ...document.querySelectorAll("table")]) {
          const hidden = element.scrollWidth - element.clientWidth;
          if (hidden > 0) found.push(`${name}: ${hidden} px of <${element.localName}>`);
        }
      }
      return found;
    }, pages);
    expect(cutOff).toEqual([]);
  });
});
