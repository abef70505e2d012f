import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { requireProgram } from "@redlatch/test-servers";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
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

const findNotice = (page: Page): Locator =>
  page.getByRole("status").getByText("The story has stopped");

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

  it.each([
    ["2454.recover.1_4764.recover.4", []],
    ["79.kill.2", ["Node 2"]],
  ])("says that the story has stopped at %s, and starts it again", async (actions, broken) => {
    const { page, problems } = await open(`#story=minority&do=${actions}&speed=fast`);
    const conclusion = page.getByRole("status").getByText("Two of five nodes are gone");
    await findNotice(page).waitFor();
    await expect.poll(() => readUpdates(page), { timeout: 50_000 }).toBeGreaterThan(8);
    expect(await page.locator('.node:not([data-state="up"]) h3').allTextContents()).toEqual(broken);
    expect(await conclusion.count()).toBe(0);

    await page.getByRole("button", { name: "Start again" }).click();
    await conclusion.waitFor();
    expect(new URL(page.url()).hash).toBe("#story=minority&speed=fast");
    expect(await findNotice(page).count()).toBe(0);
    expect(await page.getByRole("button", { name: "Start again" }).count()).toBe(0);
    expect(problems).toEqual([]);
  });

  it("a story that a key has stopped stays so after a reload and in the history", async () => {
    const { page } = await open("#story=minority");
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.getByRole("button", { name: "Kill Node 2" }).press("Enter");
    await findNotice(page).waitFor();
    await page.getByRole("status").getByText("Node 2 is killed.").waitFor();
    await page.waitForURL(/do=\d+\.kill\.2/);
    await page.reload();
    await findNotice(page).waitFor();
    await page.getByRole("link", { name: "Split vote" }).click();
    await findNotice(page).waitFor({ state: "detached" });
    await page.goBack();
    await findNotice(page).waitFor();

    await page.getByRole("button", { name: "Start again" }).press("Enter");
    await page.getByRole("status").getByText("Three workers take turns").waitFor();
    expect(await page.evaluate(() => document.activeElement?.textContent)).toBe("Minority fails");
  });

  it("says how to continue a worker that a stopped story has left paused", async () => {
    const { page } = await open("#story=late-write&do=1500.kill.2&speed=fast");
    const hint = page.getByRole("status").getByText("A stays paused until you press Continue.");
    await hint.waitFor();
    await page.getByRole("button", { name: "Continue worker A" }).click();
    await hint.waitFor({ state: "detached" });
  });

  it("plays past the end of a story to the last action of the address", async () => {
    const { page } = await open("#story=split-vote&do=3000.kill.1_5000.kill.2&speed=fast");
    await page.getByRole("button", { name: "Repair Node 2" }).waitFor();
    await page.getByRole("button", { name: "Play", exact: true }).waitFor();
    await page.getByRole("link", { name: "Next:" }).waitFor();
    expect(await findNotice(page).count()).toBe(0);
  });

  it("the nodes stay in place while the sentences of a stopped story change", async () => {
    // At this width, some sentences take one line and others two.
    const viewport = { width: 1024, height: 768 };
    const { page } = await open("#story=minority", { viewport });
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.getByRole("button", { name: "Kill Node 2" }).click();
    await findNotice(page).waitFor();
    const node = page.locator(".node").first();
    const { y } = (await node.boundingBox())!;
    const sentence = page.locator(".narration > :first-child");
    await expect
      .poll(async () => {
        await page.getByRole("button", { name: "Step" }).click();
        return sentence.textContent();
      })
      .toContain("gives the lock back");
    expect((await node.boundingBox())!.y).toBe(y);
  });

  it("keeps the offer to start again in view on a phone", async () => {
    const viewport = { width: 320, height: 568 };
    const { page } = await open("#story=minority", { viewport });
    await page.getByRole("button", { name: "Pause worker C" }).click();
    await findNotice(page).waitFor();
    await page.locator(".counters").scrollIntoViewIfNeeded();
    const box = (await page.getByRole("button", { name: "Start again" }).boundingBox())!;
    expect(box.y).toBeGreaterThan(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(viewport.width);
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
