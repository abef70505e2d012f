import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { requireProgram } from "@redlatch/test-servers";
import type { BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { openBrowser } from "../scripts/open-browser.ts";
import { STORIES } from "../src/stories/stories.ts";

let browser: Awaited<ReturnType<typeof openBrowser>>;

/** Opens the page until the test ends. A page that stays open would slow down the others. */
async function open(hash: string, options?: BrowserContextOptions) {
  const opened = await browser.open(hash, options);
  onTestFinished(() => opened.page.context().close());
  return opened;
}

/** Reads how many updates were made under the lock. */
const readUpdates = async (page: Page): Promise<number> => {
  const text = await page
    .getByText(/^after \d+ update/)
    .first()
    .textContent();
  return Number(/\d+/.exec(text ?? "")?.[0]);
};

it("the scripts of the page have less than 150 kB, compressed", () => {
  const assets = new URL("../dist/assets/", import.meta.url);
  const scripts = readdirSync(assets).filter((name) => name.endsWith(".js"));
  const sizes = scripts.map((name) => gzipSync(readFileSync(new URL(name, assets))).length);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeGreaterThan(10_000);
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(150_000);
});

describe("the page in a browser", () => {
  beforeAll(async () => {
    browser = await openBrowser(requireProgram("chromium"));
  });
  afterAll(() => browser?.close());

  // On a busy machine the page gets few frames in a second, and the stories take long.
  it("tells every story to its end, one after the other, and reports no problem", {
    timeout: 240_000,
  }, async () => {
    const { page, problems } = await open("#story=minority&speed=fast");
    page.setDefaultTimeout(120_000);
    for (const [index, { steps }] of STORIES.entries()) {
      await page
        .getByRole("status")
        .getByText(steps.at(-1)?.text ?? "")
        .waitFor();
      const next = STORIES[index + 1];
      const link = page.getByRole("link", { name: `Next: ${next?.title ?? "Your own cluster"}` });
      await link.click();
    }
    await expect.poll(() => readUpdates(page)).toBeGreaterThan(2);
    expect(problems).toEqual([]);
  });

  it("the workers go on after a click has killed two of five nodes", async () => {
    const { page, problems } = await open("#nodes=5&speed=fast");
    await page.getByRole("button", { name: "Kill Node 1" }).click();
    await page.getByRole("button", { name: "Kill Node 5" }).click();
    await page.getByRole("button", { name: "Repair Node 5" }).waitFor();
    const before = await readUpdates(page);
    await expect.poll(() => readUpdates(page)).toBeGreaterThan(before + 3);
    expect(page.url()).toMatch(/do=\d+\.kill\.1_\d+\.kill\.5/);
    expect(problems).toEqual([]);
  });

  it("at the end of the late write, only the worker whose lock has expired writes too late", async () => {
    const { page } = await open("#story=late-write&speed=fast");
    await page.getByRole("link", { name: "Next:" }).waitFor();
    const states = () => page.locator(".worker .state").allTextContents();
    await expect.poll(states).toEqual(["Writes too late", "Releases the lock"]);
  });

  it.each([
    { width: 1_366, height: 768 },
    { width: 390, height: 844 },
  ])(
    "the workers, the vote legend and the counters need no scrolling at $width × $height",
    async (viewport) => {
      const { page } = await open("", { viewport });
      for (const part of [".workers", ".legend", ".counters"]) {
        const { y, height } = (await page.locator(part).boundingBox())!;
        expect(y + height, part).toBeLessThan(viewport.height);
      }
      expect(await page.locator(".legend").textContent()).toMatch(/✓yes.*✗no.*!no answer/);
    },
  );

  it("can be used with the keyboard alone", async () => {
    const { page } = await open("#nodes=3&speed=fast");
    const more = page.getByRole("button", { name: "More that can happen to Node 2" });
    const hang = page
      .getByRole("group", { name: "Break Node 2" })
      .getByRole("button", { name: "Hang" });
    // In the order of the page, the first node's buttons come first.
    await page.getByRole("button", { name: "Kill Node 1" }).focus();
    for (let press = 0; press < 3; press++) await page.keyboard.press("Tab");
    expect(await more.evaluate((button) => button === document.activeElement)).toBe(true);
    await page.keyboard.press("Enter");
    await hang.waitFor();
    await page.keyboard.press("Escape");
    await hang.waitFor({ state: "hidden" });
    await page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Repair Node 2" }).waitFor();
    await page.getByRole("status").getByText("Node 2 hangs").waitFor();
  });

  it("keeps the focus when a setting has started a new cluster", async () => {
    const { page } = await open("#nodes=5&speed=fast");
    const nodes = page.getByRole("combobox", { name: "Nodes" });
    await nodes.focus();
    await nodes.selectOption("3");
    await page.getByRole("button", { name: "Kill Node 4" }).waitFor({ state: "detached" });
    expect(await page.evaluate(() => document.activeElement?.id)).toBe("nodes");
  });

  it("shows seven nodes and five workers without horizontal scrolling, also on a phone", async () => {
    const { page } = await open("#nodes=7&workers=5");
    await page.getByRole("button", { name: "Kill Node 7" }).waitFor();
    for (const width of [320, 390, 840, 1_280]) {
      await page.setViewportSize({ width, height: 780 });
      const cut = await page.evaluate(() => {
        const parts = [document.documentElement, ...document.querySelectorAll(".card")];
        return parts.filter((part) => part.scrollWidth > part.clientWidth).length;
      });
      expect(cut, `at a width of ${width}`).toBe(0);
    }
  });

  it("moves no messages across the page for users who want less motion", async () => {
    const { page } = await open("#nodes=5", { reducedMotion: "reduce" });
    const dot = page.locator(".wires circle").first();
    await dot.waitFor({ state: "attached" });
    expect(await dot.isVisible()).toBe(false);
  });
});
