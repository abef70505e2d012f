import { readFileSync } from "node:fs";
import { inRepository } from "../../../scripts/repository.mjs";

/** Returns the members of a union of strings. The core has these lists only as types. */
function readUnion(file: string, type: string): string[] {
  const source = readFileSync(inRepository("packages/core/src/base", file), "utf8");
  const [, union = ""] = new RegExp(`export type ${type} =([^;]+);`).exec(source) ?? [];
  const members = union.match(/(?<=")\w+(?=")/g);
  if (!members) throw new Error(`${file} does not declare ${type} as a union of strings`);
  return members;
}

export const errorCodes: readonly string[] = readUnion("errors.ts", "RedlockErrorCode");

export const unreachableReasons: readonly string[] = readUnion(
  "unreachable-reason.ts",
  "UnreachableReason",
);
