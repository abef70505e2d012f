import type { Bar, Chart } from "../scenario.ts";

/** Narrow enough to be read on a phone. That is also why the labels stand above the bars. */
const WIDTH = 380;
const MARGIN = 14;
const BARS_WIDTH = WIDTH - 2 * MARGIN;
const HEAD_HEIGHT = 50;
const GROUP_HEAD_HEIGHT = 34;
const ROW_HEIGHT = 32;

/** The chart has its own background, so it stays legible on a page whose colours differ from the system's. */
const STYLE = `
.back { fill: #ffffff } text { fill: #1e293b } .track { fill: #e8ecf1 } .other { fill: #64748b } .redlatch { fill: #c2410c }
@media (prefers-color-scheme: dark) {
.back { fill: #1b1b1f } text { fill: #e2e8f0 } .track { fill: #30333b } .other { fill: #94a3b8 } .redlatch { fill: #fb923c }
}
`;

/** Draws groups of horizontal bars as SVG. */
export function barChart({ title, subtitle, fullValue, groups }: Chart): string {
  const values = groups.flatMap(({ bars }) => bars.map(({ value }) => value));
  const largest = fullValue ?? Math.max(...values.filter(Number.isFinite), Number.MIN_VALUE);
  const lines: string[] = [];
  let y = HEAD_HEIGHT;
  for (const group of groups) {
    lines.push(
      `<text x="${MARGIN}" y="${y + 26}" font-weight="bold">${escaped(group.title)}</text>`,
    );
    y += GROUP_HEAD_HEIGHT;
    for (const bar of group.bars) {
      lines.push(...drawBar(bar, y, largest));
      y += ROW_HEIGHT;
    }
  }
  const height = y + MARGIN;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" font-family="sans-serif" font-size="13" role="img">`,
    `<title>${escaped(title)}</title>`,
    `<style>${STYLE}</style>`,
    `<rect class="back" width="${WIDTH}" height="${height}"/>`,
    `<text x="${MARGIN}" y="26" font-size="14" font-weight="bold">${escaped(title)}</text>`,
    `<text x="${MARGIN}" y="45">${escaped(subtitle)}</text>`,
    ...lines,
    "</svg>",
    "",
  ].join("\n");
}

function drawBar({ label, value, text, kind }: Bar, y: number, largest: number): string[] {
  const width = Number.isFinite(value) ? (value / largest) * BARS_WIDTH : 0;
  const place = `x="${MARGIN}" y="${y + 18}" height="8"`;
  return [
    `<text x="${MARGIN}" y="${y + 13}">${escaped(label)}</text>`,
    `<text x="${WIDTH - MARGIN}" y="${y + 13}" text-anchor="end">${escaped(text)}</text>`,
    `<rect class="track" ${place} width="${BARS_WIDTH}"/>`,
    `<rect class="${kind === "redlatch" ? kind : "other"}" ${place} width="${width.toFixed(1)}"/>`,
  ];
}

const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
