import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { Redlock } from "@redlatch/core";
import { editText, type TextEdit } from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished } from "vitest";
import { runBlock } from "./run-block.ts";

/** Other test files write the same blocks to the default folder, perhaps at the same time. */
const folder = fileURLToPath(new URL("../../.cache/docs/requests", import.meta.url));

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

const redirectWritesToLogin: RequestListener = ({ method, url }, response) => {
  if (url === "/login") response.end("Please log in");
  else if (method === "GET") response.writeHead(404).end();
  else response.writeHead(303, { location: "/login" }).end();
};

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
  await expect(send(await serve(redirectWritesToLogin), 20_000)).rejects.toThrow("HTTP 303");
});

it.each(SENDERS)("%s gives up a request that gets no answer", async (_, send) => {
  const url = await serve(() => {});
  await expect(send(url, 100)).rejects.toMatchObject({ code: "HOLD_LIMIT" });
});
