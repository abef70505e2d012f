import { fileURLToPath } from "node:url";
import { Redlock } from "@redlatch/core";
import {
  editText,
  redirectWritesToLogin,
  startHttpServer,
  type TextEdit,
} from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { expect, it } from "vitest";
import { runBlock } from "./run-block.ts";

/** Other test files write the same blocks to the default folder, perhaps at the same time. */
const folder = fileURLToPath(new URL("../../.cache/docs/requests", import.meta.url));

/** Imports a block with a shorter time limit. */
function importBlock<Module>(
  document: string,
  name: string,
  limitMs: number,
  ...edits: TextEdit[]
) {
  const edit = (code: string) =>
    editText(code, [/maxHoldMs: \w+/, `maxHoldMs: ${limitMs}`], ...edits);
  return runBlock<Module>(document, name, `${folder}/${limitMs}`, edit);
}

async function charge(url: string, limitMs: number): Promise<string> {
  type Guide = { charge(redlock: Redlock, invoice: string): Promise<string> };
  const useUrl: TextEdit = ["https://example.com/charge", url];
  const guide = await importBlock<Guide>("docs/guides/recipes.md", "charge.ts", limitMs, useUrl);
  return guide.charge(new Redlock([memoryNode()]), "42");
}

async function translate(url: string, limitMs: number): Promise<string> {
  type Guide = {
    createTranslator(redlock: Redlock, url: string): (text: string) => Promise<string>;
  };
  const page = "docs/guides/shared-locks.md";
  const guide = await importBlock<Guide>(page, "translations.ts", limitMs);
  return guide.createTranslator(new Redlock([memoryNode()]), url)("Hello");
}

const SENDERS = [
  ["the manual's charge", charge],
  ["the recipe for translations", translate],
] as const;

it.each(SENDERS)("%s fails if it is redirected to a login page", async (_, send) => {
  using server = await startHttpServer(redirectWritesToLogin);
  await expect(send(server.url, 20_000)).rejects.toThrow("HTTP 303");
});

it.each(SENDERS)("%s gives up a request that gets no answer", async (_, send) => {
  using server = await startHttpServer(() => {});
  await expect(send(server.url, 100)).rejects.toMatchObject({ code: "HOLD_LIMIT" });
});
