import { Logger, type OnModuleInit } from "@nestjs/common";
import type { ModulesContainer } from "@nestjs/core";
import { adviseMove, findRoot } from "./advice.ts";
import { dependsOn, listInjected } from "./dependencies.ts";
import { isOwn, listLaterModules, type Module } from "./modules.ts";
import { findWorkerOwners } from "./worker-owners.ts";

/** An application that imports RedlockModule twice gets only one error. */
const checked = new WeakSet<ModulesContainer>();

/**
 * Logs an error if the final order of shutdown closes RedlockModule while a queue's worker still takes jobs. From Nest
 * 12.8 on, a global module starts after the modules that it injects from. Nest works that out just before the first
 * lifecycle hook, so `checkImports` cannot see it. Workers may already run by then, so this check never throws.
 */
export class FinalOrderCheck implements OnModuleInit {
  /** Missing if a test has overridden `Redlock`. It is no `#` member, because this object can be behind a Proxy. */
  private container: ModulesContainer | undefined;

  enable(container: ModulesContainer): void {
    this.container = container;
  }

  onModuleInit(): void {
    const { container } = this;
    if (!container || checked.has(container)) return;
    checked.add(container);
    try {
      const fix = findFix([...container.values()]);
      if (fix === undefined) return;
      new Logger("Redlock").error(
        `RedlockModule will shut down before the workers of BullModule, so their jobs will fail: ${fix}`,
      );
    } catch {
      // The internals have changed, which is no reason to stop the application.
    }
  }
}

const readPriority = (module: Module): number => Reflect.get(module, "hooksPriority");

function findFix(modules: readonly Module[]): string | undefined {
  // Before Nest 12.8, modules have no priority, and `checkImports` has seen the final order.
  if (!modules.some((module) => readPriority(module) > 0)) return undefined;

  const startOrder = modules.toSorted(
    (a, b) => readPriority(b) - readPriority(a) || b.distance - a.distance,
  );
  const later = listLaterModules(startOrder, "first");
  const owners = findWorkerOwners(modules, { onlyLastQueue: true });
  if (!owners.some((module) => later.includes(module))) return undefined;

  // One cause can hide another, and a change of the imports can move a worker to another registration of its queue.
  const allOwners = findWorkerOwners(modules);
  const steps = [...adviseOnFactory(modules, allOwners), ...adviseOnImports(modules, allOwners)];
  return steps.join(". Then ");
}

/** No order of imports helps if the module's own factory depends on a worker. */
function adviseOnFactory(modules: readonly Module[], owners: readonly Module[]): string[] {
  const injected = modules
    .filter(isOwn)
    .flatMap(listInjected)
    .filter(({ host }) => dependsOn(host, owners));
  if (injected.length === 0) return [];
  return [
    `remove ${listNames(injected)} from the inject option of RedlockModule, which must not depend on a queue, even through another module`,
  ];
}

function adviseOnImports(modules: readonly Module[], owners: readonly Module[]): string[] {
  const earlier = modules
    .slice(0, modules.findLastIndex(isOwn))
    .filter((module) => module.isGlobal && dependsOn(module, owners));
  if (earlier.length === 0) return [];

  const root = findRoot(modules);
  const move = `${adviseMove(root, "first")}. These earlier global modules depend on a queue: ${listNames(earlier)}`;
  // No import can come before the root module, or before a wrapper around it.
  const parents = earlier.filter((module) => modules.indexOf(module) <= modules.indexOf(root));
  if (parents.length === 0) return [move];
  return [
    `make ${listNames(parents)} non-global, and move what it exports into a global module that it imports`,
    move,
  ];
}

/** The name of a provider can be a symbol. */
const listNames = (items: readonly { name: unknown }[]): string =>
  [...new Set(items.map(({ name }) => String(name)))].join(", ");
