import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import "../../../test-servers/src/processes/use-sources.ts";

// `pnpm costs` prints the tables of docs/why/costs.md. With `--write` it also updates them there.
const { values } = parseArgs({ options: { write: { type: "boolean" } } });

const { measureCosts } = await import("./measure-costs.ts");
const { simulateCosts } = await import("./simulate-costs.ts");
const { formatTables, GUIDE, replaceTables } = await import("./tables.ts");

const tables = formatTables(await measureCosts(), await simulateCosts());
for (const [heading, table] of Object.entries(tables)) console.log(`${heading}\n\n${table}\n`);
if (values.write) writeFileSync(GUIDE, replaceTables(readFileSync(GUIDE, "utf8"), tables));
