import type { OnApplicationShutdown, Type } from "@nestjs/common";
import type { Module, Provider } from "./modules.ts";

/**
 * Lists the modules whose `onApplicationShutdown` hooks can stop a worker. If several modules register the same queue,
 * `@nestjs/bull` starts the worker in the last one, and `onlyLastQueue` leaves out the others.
 */
export function findWorkerOwners(
  modules: readonly Module[],
  { onlyLastQueue = false }: { onlyLastQueue?: boolean } = {},
): Module[] {
  const explorers = modules.filter(({ providers }) => [...providers.values()].some(isExplorer));

  function findOwners(type: Type, module: Module): Module[] {
    if (Reflect.hasMetadata("bullmq:processor_metadata", type)) {
      if (explorers.length > 0) return explorers;
      // Before 10.2.3, @nestjs/bullmq stopped each worker in the base class of its processor.
      return hasShutdownHook(Object.getPrototypeOf(type)) ? [module] : [];
    }
    // In @nestjs/bull, the queue is also the worker.
    const options: { name?: string } | undefined = Reflect.getMetadata("bull:module_queue", type);
    if (!options) return [];
    const token = `BullQueue_${options.name || "default"}`;
    const owners = modules.filter(({ providers }) => providers.has(token));
    return onlyLastQueue ? owners.slice(-1) : owners;
  }

  return modules.flatMap((module) =>
    listClasses(module).flatMap((type) => findOwners(type, module)),
  );
}

/** Whether this is the provider of `@nestjs/bullmq` that stops all workers, and no test has replaced it. */
const isExplorer = ({ metatype }: Provider): boolean =>
  metatype?.name === "BullExplorer" && hasShutdownHook(metatype);

const hasShutdownHook = (type: { prototype?: Partial<OnApplicationShutdown> }): boolean =>
  typeof type.prototype?.onApplicationShutdown === "function";

function listClasses(module: Module): Type[] {
  return [...module.providers.values()]
    .map(findClass)
    .filter((type): type is Type => typeof type === "function");
}

function findClass(provider: Provider): unknown {
  // A factory may not have run yet, so only its token can tell what it returns.
  if (provider.inject) return provider.token;
  if (provider.metatype) return provider.metatype;
  // A value can be a Proxy that throws when somebody reads an unknown property.
  return Object.getPrototypeOf(Object(provider.instance))?.constructor;
}
