import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { Sources } from "../../tools/mutations/build.ts";
import { type Check, startCheck } from "../../tools/mutations/check.ts";
import { MUTATIONS } from "../../tools/mutations/mutations.ts";
import { seedsIn, TABLE } from "../../tools/mutations/table.ts";

const root = new URL("../../../../", import.meta.url);
/** A survivor is tried with all seeds, on a machine that is busy. */
const LIMIT_MS = 600_000;

let check: Check | undefined;

beforeAll(async () => {
  const table = await readFile(new URL(TABLE, root), "utf8");
  check = await startCheck(new Sources(new URL("packages/", root)), MUTATIONS, seedsIn(table));
}, LIMIT_MS);

afterAll(() => check?.end());

MUTATIONS.forEach(({ name }, index) => {
  it(
    `the simulation finds the fault of a lock without ${name}`,
    async () => {
      const { kill, falseAlarm } = (await check?.findings[index]) ?? {};
      expect(kill).toBeDefined();
      expect(falseAlarm).toBeUndefined();
    },
    LIMIT_MS,
  );
});
