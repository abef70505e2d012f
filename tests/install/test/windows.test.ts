import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { copyRepository } from "../src/repository.ts";
import { run } from "../src/run.ts";

// These tests only replace `process.platform`. The workflow `nightly` runs the demo on a real Windows.

const AS_WINDOWS = `data:text/javascript,Object.defineProperty(process, "platform", { value: "win32" })`;

const copy = mkdtempSync(join(tmpdir(), "redlatch-windows-"));

beforeAll(() => copyRepository(copy));
afterAll(() => rmSync(copy, { recursive: true, force: true }));

it.each(["quick", "full", "packaging", "coverage"])(
  "on Windows, `test.ts %s` advises WSL, and keeps what npm has installed",
  async (command) => {
    const lockfile = join(copy, "node_modules/.package-lock.json");
    mkdirSync(join(copy, "node_modules"), { recursive: true });
    writeFileSync(lockfile, "{}");
    const args = ["--import", AS_WINDOWS, "scripts/test.ts", command];
    await expect(run(copy, process.execPath, args)).rejects.toThrow("run it in WSL");
    expect(existsSync(lockfile)).toBe(true);
  },
);
