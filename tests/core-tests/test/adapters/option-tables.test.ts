import { existsSync } from "node:fs";
import type { OptionDecision } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import * as ioredis from "../../../../packages/ioredis/test/option-table.ts";
import * as redis from "../../../../packages/redis/test/option-table.ts";

type Tables = Readonly<Record<string, Readonly<Record<string, OptionDecision>>>>;

function listReferences(tables: Tables): string[] {
  const decisions = Object.values(tables).flatMap((table) => Object.values(table));
  return decisions.flatMap((decision) => ("seeTest" in decision ? [decision.seeTest] : []));
}

function locateTest(adapter: string, reference: string): URL {
  const folder = reference.startsWith("adapters/") ? ".." : `../../../../packages/${adapter}/test`;
  return new URL(`${folder}/${reference}.test.ts`, import.meta.url);
}

it.each<[string, Tables]>([
  ["ioredis", ioredis],
  ["redis", redis],
])("every test to which the option tables of %s refer exists", (adapter, tables) => {
  const references = listReferences(tables);
  expect(references).not.toEqual([]);
  expect(references.filter((reference) => !existsSync(locateTest(adapter, reference)))).toEqual([]);
});
