import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";

declare module "vitest" {
  interface ProvidedContext {
    /** The folder in which all files of a run share the releases and the programs built from them. */
    releasesFolder: string;
  }
}

/** Inside this package, so that the programs find the Redis clients. */
const cache = fileURLToPath(new URL("../../.cache/released-version", import.meta.url));

/** Vitest's global setup. Each run gets an empty folder, so that no program is built from older sources. */
export default function createFolder(project: TestProject): () => void {
  mkdirSync(cache, { recursive: true });
  const root = mkdtempSync(join(cache, "builds-"));
  const provideNewFolder = () => project.provide("releasesFolder", mkdtempSync(join(root, "run-")));
  provideNewFolder();
  project.onTestsRerun(provideNewFolder);
  return () => rmSync(root, { recursive: true, force: true });
}
