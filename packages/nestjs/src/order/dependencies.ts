import { isOwn, type Module, type Provider } from "./modules.ts";

/** Lists what the classes and factories of a module inject, as Nest's `getModulesInjectedInto` does. */
export function listInjected(module: Module): Provider[] {
  const { providers, controllers, injectables, middlewares } = module;
  return [providers, controllers, injectables, middlewares]
    .flatMap((members): Provider[] => [...members.values()])
    .flatMap((member) => [
      ...(member.getCtorMetadata() ?? []),
      ...(member.getPropertiesMetadata() ?? []).map(({ wrapper }) => wrapper),
    ])
    .filter((provider) => provider !== undefined);
}

/** Whether a module is one of `targets`, or injects from one through any modules except RedlockModule. */
export function dependsOn(start: Module | undefined, targets: readonly Module[]): boolean {
  // The loop also visits the modules that it adds.
  const found = new Set([start]);
  for (const module of found) {
    if (!module || isOwn(module)) continue;
    if (targets.includes(module)) return true;
    for (const { host } of listInjected(module)) found.add(host);
  }
  return false;
}
