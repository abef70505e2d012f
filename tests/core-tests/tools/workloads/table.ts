import { COLUMNS, type Figures } from "./measure.ts";

/** The figures of each row, by its name. */
export type Table = ReadonlyMap<string, Figures>;

type Column = keyof Figures;

const COLUMN_NAMES = Object.keys(COLUMNS) as readonly Column[];

/** A figure may be this many times the recorded one. */
const TOLERANCE = 1.2;

/** Formats a table as Markdown. With `recorded`, a figure that has changed is followed by the recorded one. */
export function formatTable(table: Table, recorded?: Table): string {
  const formatCell = (name: string, figures: Figures, column: Column): string => {
    const [now, before] = [figures[column], recorded?.get(name)?.[column]];
    const text = now.toFixed(COLUMNS[column]);
    if (before === undefined || before === now) return text;
    return `${text} (was ${before.toFixed(COLUMNS[column])})`;
  };
  const rows = [
    ["workload", ...COLUMN_NAMES],
    ...[...table].map(([name, figures]) => [
      name,
      ...COLUMN_NAMES.map((column) => formatCell(name, figures, column)),
    ]),
  ];
  const width = (column: number): number => Math.max(...rows.map((row) => row[column]!.length));
  const align = (cell: string, column: number): string =>
    column === 0 ? cell.padEnd(width(0)) : cell.padStart(width(column));
  const rule = rows[0]!.map((_, column) => (column === 0 ? "-" : ":").padStart(width(column), "-"));
  return rows
    .toSpliced(1, 0, rule)
    .map((row) => `| ${row.map(align).join(" | ")} |`)
    .join("\n");
}

/** Reads the table in a Markdown text. */
export function parseTable(text: string): Table {
  const [, , ...rows] = text.split("\n").filter((line) => line.startsWith("|"));
  return new Map(
    rows.map((row) => {
      const [, name, ...cells] = row.split("|").map((cell) => cell.trim());
      const figures = COLUMN_NAMES.map((column, index) => [column, Number(cells[index])]);
      return [name as string, Object.fromEntries(figures)];
    }),
  );
}

/** The rows that have no record, or a figure that is more than a fifth worse than the recorded one. */
export function findWorseRows(table: Table, recorded: Table): Table {
  const isAcceptable = (figures: Figures, before: Figures | undefined): boolean =>
    before !== undefined &&
    COLUMN_NAMES.every((column) => figures[column] <= TOLERANCE * before[column]);
  return new Map(
    [...table].filter(([name, figures]) => !isAcceptable(figures, recorded.get(name))),
  );
}
