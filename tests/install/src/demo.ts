import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { copyRepository } from "./repository.ts";

/** Copies the tracked files into a new home folder. The copy has no `node_modules` and no build. */
export async function createHomeWithClone(): Promise<{ home: string; clone: string }> {
  const home = mkdtempSync(join(tmpdir(), "redlatch-demo-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  // A browser gives this name to a second download. Some tools read its parentheses as a pattern.
  const clone = join(home, "redlatch-main (1)");
  await copyRepository(clone);
  return { home, clone };
}

/** Reads the column "with the lock" of the table that ends the demo. */
export function expectProof(printed: string): void {
  const read = (row: string) => Number(new RegExp(`^${row} +(\\d+) `, "m").exec(printed)?.[1]);
  expect(read("expected count"), printed).toBeGreaterThan(0);
  expect(read("actual count"), printed).toBe(read("expected count"));
  // If the machine stalls for the demo's TTL of two seconds, a worker is still inside when its lease has ended. The
  // demo then adds a row, and the worker writes nothing.
  const leasesLost = read("leases lost in time") || 0;
  expect(read("most workers inside at once"), printed).toBeLessThanOrEqual(1 + leasesLost);
  expect(printed).toMatch(/^PROVED: /m);
}

/** Lists what the script has said that it does before the demo. */
export const listSteps = (stderr: string): string[] =>
  stderr.match(/^(Installing|Building)\b/gm) ?? [];
