import type { ModulesContainer } from "@nestjs/core";
import { adviseAfterRefusal } from "./advice.ts";
import { isOwn, listLaterModules, type Module, type Position } from "./modules.ts";
import { findWorkerOwners } from "./worker-owners.ts";

/**
 * Throws if RedlockModule would shut down while a queue's worker still takes jobs. That worker would fail its whole
 * backlog. Call this while Nest creates the providers, because workers start in the first lifecycle hook.
 */
export function checkImports(container: ModulesContainer): void {
  let fix: string | undefined;
  try {
    fix = findFix([...container.values()]);
  } catch {
    // The internals have changed, which is no reason to refuse the application.
  }
  if (fix === undefined) return;
  throw new Error(
    `RedlockModule would shut down before the workers of BullModule, so their jobs would fail: ${fix}`,
  );
}

function findFix(modules: readonly Module[]): string | undefined {
  const own = modules.find(isOwn);
  const position = own && findPosition(own);
  if (!position) return undefined;

  const startOrder = modules.toSorted((a, b) => b.distance - a.distance);
  const shutdownOrder = position === "first" ? startOrder.toReversed() : startOrder;
  const later = listLaterModules(shutdownOrder);
  const tooLate = findWorkerOwners(modules).filter((module) => later.includes(module));
  return tooLate.length > 0 ? adviseAfterRefusal(modules, tooLate, position) : undefined;
}

/**
 * Nest starts modules by descending distance, and otherwise in the order in which it has found them. Version 10 shuts
 * them down in the same order. Later versions reverse it, and give global modules the greatest distance.
 */
function findPosition(own: Module): Position | undefined {
  if (own.distance === Number.MAX_VALUE) return "first";
  return Number.isSafeInteger(own.distance) && own.distance > 0 ? "last" : undefined;
}
