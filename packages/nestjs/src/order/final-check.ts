import { Logger, type OnModuleInit } from "@nestjs/common";
import type { ModulesContainer } from "@nestjs/core";
import { adviseAfterStart } from "./advice.ts";
import { listLaterModules, type Module } from "./modules.ts";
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
  const shutdownOrder = startOrder.toReversed();
  const later = listLaterModules(shutdownOrder);
  const owners = findWorkerOwners(modules, { onlyLastQueue: true });
  if (!owners.some((module) => later.includes(module))) return undefined;

  // One cause can hide another, and a change of the imports can move a worker to another registration of its queue.
  return adviseAfterStart(modules, findWorkerOwners(modules));
}
