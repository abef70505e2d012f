import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { imageSize } from "image-size";
import type { MarkdownRenderer } from "vitepress";

/** Returns the size of an image file, in pixels. */
export function readImageSize(file: string): { width: number; height: number } {
  const { width, height } = imageSize(readFileSync(file));
  return { width, height };
}

/**
 * Gives each image the width and height of its file, so that browsers reserve its space. Otherwise an image that loads
 * late pushes down the heading to which a link has scrolled.
 */
export function addImageSizes(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("image_sizes", ({ tokens, env }) => {
    // `path` is the page's, if the page has another name than its file.
    const from: string | undefined = env.realPath ?? env.path;
    if (!from) return;
    const inlineTokens = tokens.flatMap(({ children }) => children ?? []);
    for (const image of inlineTokens.filter(({ type }) => type === "image")) {
      const source = image.attrGet("src") ?? "";
      if (URL.canParse(source)) continue;
      const { width, height } = readImageSize(join(dirname(from), decodeURIComponent(source)));
      image.attrSet("width", String(width));
      image.attrSet("height", String(height));
    }
  });
}
