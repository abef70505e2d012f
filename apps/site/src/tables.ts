import type { MarkdownRenderer } from "vitepress";

type Token = ReturnType<MarkdownRenderer["parse"]>[number];

interface Cell {
  /** The opening `th` or `td`. */
  readonly tag: Token;
  readonly text: string;
}

/** About this many characters fit into one line on a phone. */
const PHONE_WIDTH = 40;
/** The padding and border of a cell take as much room as this many characters. */
const CELL_PADDING = 4;

/**
 * Prepares the tables that are too wide for a phone, where the theme shows the cells of a row one below the other. Such
 * a table gets the class `wide`, and each of its cells gets the heading of its column as `data-heading`.
 */
export function markWideTables(markdown: MarkdownRenderer): void {
  markdown.core.ruler.push("wide_tables", ({ tokens }) => {
    for (const [start, table] of tokens.entries()) {
      if (table.type !== "table_open") continue;
      const rows = readRows(tokens.slice(start));
      if (measureWidth(rows) <= PHONE_WIDTH) continue;
      table.attrSet("class", "wide");
      const [headings = [], ...body] = rows;
      for (const row of body) {
        for (const [column, { tag }] of row.entries()) {
          const heading = headings[column]?.text;
          if (heading) tag.attrSet("data-heading", heading);
        }
      }
    }
  });
  // VitePress' own rule drops the table's attributes. The tabindex lets a keyboard scroll the table.
  markdown.renderer.rules["table_open"] = (tokens, index, _options, _env, renderer) =>
    `<table tabindex="0"${renderer.renderAttrs(tokens[index]!)}>\n`;
}

/** Returns the cells of the table with which the tokens begin. */
function readRows(tokens: readonly Token[]): Cell[][] {
  const rows: Cell[][] = [];
  for (const [index, token] of tokens.entries()) {
    if (token.type === "table_close") break;
    if (token.type === "tr_open") rows.push([]);
    if (token.type === "inline") {
      const text = (token.children ?? []).map(({ content }) => content).join("");
      rows.at(-1)!.push({ tag: tokens[index - 1]!, text });
    }
  }
  return rows;
}

/** Returns the width of a table in characters, if no cell is wrapped. */
function measureWidth(rows: readonly Cell[][]): number {
  const [headings = []] = rows;
  return headings
    .map((_, column) => Math.max(...rows.map((row) => row[column]?.text.length ?? 0)))
    .reduce((sum, width) => sum + width + CELL_PADDING, 0);
}
