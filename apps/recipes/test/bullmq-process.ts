import { randomUUID } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { editText, type ScriptProcess, spawnScript, type TextEdit } from "@redlatch/test-servers";
import { onTestFinished } from "vitest";

const SOURCE = readFileSync(new URL("../src/bullmq-worker.ts", import.meta.url), "utf8");

/** Inside this package, so that a copy of the worker finds its dependencies. */
const CACHE = new URL("../.cache/", import.meta.url);

/** Runs an edited copy of the BullMQ worker until the test ends. */
export function spawnWorker(env: Record<string, string>, ...edits: TextEdit[]): ScriptProcess {
  const file = new URL(`${randomUUID()}.ts`, CACHE);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(file, editText(SOURCE, ...edits));
  const worker = spawnScript(file, [], env);
  onTestFinished(() => {
    worker.kill("SIGKILL");
    rmSync(file);
  });
  return worker;
}
