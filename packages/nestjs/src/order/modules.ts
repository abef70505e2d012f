import type { ModulesContainer } from "@nestjs/core";
import { RedlockLifecycle } from "../lifecycle.ts";

// This folder relies on internals of Nest and of its queue modules. It is silent about what it does not recognise, so
// only tests/install/test/packaging/nestjs-queues.test.ts notices if a new version disables it. Unless a parameter says
// otherwise, a list of modules is in the order in which Nest has found them.

export type Module = NonNullable<ReturnType<ModulesContainer["get"]>>;
export type Provider = NonNullable<ReturnType<Module["providers"]["get"]>>;

/** The place in a list of imports that makes RedlockModule shut down after the other modules in that list. */
export type Position = "first" | "last";

export const isOwn = (module: Module): boolean => module.providers.has(RedlockLifecycle);

/** Lists the modules that shut down after a RedlockModule. */
export function listLaterModules(shutdownOrder: readonly Module[]): Module[] {
  return shutdownOrder.slice(shutdownOrder.findIndex(isOwn) + 1);
}
