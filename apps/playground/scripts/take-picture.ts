import { fileURLToPath } from "node:url";
import { requireProgram } from "../../../tests/test-servers/src/programs/find-program.ts";
import { openBrowser } from "./open-browser.ts";

// Takes the picture in the README of the repository: the end of the first story.

const picture = fileURLToPath(new URL("../picture.png", import.meta.url));
const MARGIN = 16;

const browser = await openBrowser(requireProgram("chromium"));
try {
  const { page } = await browser.open("#story=minority&speed=fast", {
    viewport: { width: 960, height: 900 },
    deviceScaleFactor: 1.5,
  });
  await page.getByText("Next: Majority fails").waitFor();
  // A picture has no buttons to play it, and ends after the counters.
  const hidden = ".stories, .controls, .narration a, .details { display: none !important }";
  const close = ".narration { min-height: 0; margin-bottom: 12px }";
  // The default font of many Linux systems is so wide that the nodes' buttons need two rows.
  const font = "body { font-family: Inter, system-ui }";
  await page.addStyleTag({ content: hidden + close + font });
  const top = await page.locator(".narration").boundingBox();
  const bottom = await page.locator(".counters").boundingBox();
  if (!top || !bottom) throw new Error("the page shows no cluster");
  await page.screenshot({
    path: picture,
    fullPage: true,
    clip: {
      x: bottom.x - MARGIN,
      y: top.y - MARGIN,
      width: bottom.width + 2 * MARGIN,
      height: bottom.y + bottom.height - top.y + 2 * MARGIN,
    },
  });
} finally {
  await browser.close();
}
