import { readFileSync, writeFileSync } from "node:fs";
import { Failure, main } from "./command.mjs";
import { findMembers } from "./find-shared-members.mjs";
import { inRepository } from "./repository.mjs";

// Compares the members that other copies of the package can use with their record. With `--write` it adds new members
// to the record. It never removes one.
const writes = process.argv.includes("--write");

const RECORD = "packages/core/api/shared-members.txt";

const HEADER = `# Other copies of the package can use these members, so they must keep their names.
# "pnpm records" adds lines, but never removes one. See "Shared members" in ARCHITECTURE.md.`;

const indent = (names) => names.map((name) => `  ${name}`).join("\n");

const describeGone = (names) => `These members are in ${RECORD}, but no longer in the sources:

${indent(names)}

They must stay. A program can have several versions of Redlatch, which use these members on each other's objects.

- If you renamed or removed a member, or made it #private or static, undo that.
- If the objects still have the member, and you only renamed its type or moved it to another type, correct the type in
  the record by hand.
- If no released version uses the member, delete its line by hand. "Shared members" in ARCHITECTURE.md says how to check.`;

const describeNew = (
  names,
) => `Other copies of the package can use these members, but ${RECORD} lacks them:

${indent(names)}

Make a member #private if only its class needs it. Otherwise run "pnpm records", or only "pnpm shared-members", and
commit the record. Remember that the objects of an older version do not have a new member.`;

await main(() => {
  const lines = readFileSync(inRepository(RECORD), "utf8").split("\n");
  const recorded = lines.map((line) => line.trim()).filter((line) => /^[^#]/.test(line));
  const { shared, existing } = findMembers();
  // Nothing is written in this case. Otherwise the new name of a renamed member would be recorded, and have to stay.
  const gone = recorded.filter((name) => !existing.includes(name));
  if (gone.length > 0) throw new Failure(describeGone(gone));
  const added = shared.filter((name) => !recorded.includes(name)).sort();
  if (added.length > 0 && !writes) throw new Failure(describeNew(added));
  if (writes) {
    const names = [...new Set([...recorded, ...added])].sort();
    writeFileSync(inRepository(RECORD), `${[HEADER, ...names].join("\n")}\n`);
  }
  return 0;
});
