import { dependsOn, listInjected } from "./dependencies.ts";
import { isOwn, type Module, type Position } from "./modules.ts";

/** Says how to fix an application that `checkImports` refuses, because the workers of `tooLate` would stop too late. */
export function adviseAfterRefusal(
  modules: readonly Module[],
  tooLate: readonly Module[],
  position: Position,
): string {
  const root = findRoot(modules, tooLate);
  const move = adviseMove(root, position);
  // The root module shuts down after all of its imports.
  return tooLate.includes(root)
    ? `move the @Processor classes of ${root.name} into a module that it imports. Then ${move}`
    : move;
}

/** Says how to fix an application whose injections make RedlockModule shut down before the workers of `owners`. */
export function adviseAfterStart(modules: readonly Module[], owners: readonly Module[]): string {
  return [...adviseOnFactory(modules, owners), ...adviseOnImports(modules, owners)].join(". Then ");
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
  const causes = earlier.map((module) => describeDependency(module, owners));
  const move = `${adviseMove(root, "first")}. These earlier global modules depend on a queue: ${joinUnique(causes)}`;
  // No import can come before the root module, or before a wrapper around it.
  const parents = earlier.filter((module) => modules.indexOf(module) <= modules.indexOf(root));
  if (parents.length === 0) return [move];
  return [
    `make ${listNames(parents)} non-global, and move what it exports into a global module that it imports`,
    move,
  ];
}

/** Names a module and the injections that lead to a worker, because the user cannot just move a database module. */
function describeDependency(module: Module, owners: readonly Module[]): string {
  const injected = listInjected(module)
    .filter(({ host }) => host !== module && dependsOn(host, owners))
    .map(({ name, host }) => `${String(name)} from ${host!.name}`);
  return injected.length > 0 ? `${module.name} (injects ${joinUnique(injected)})` : module.name;
}

/** The name of a provider can be a symbol. */
const listNames = (items: readonly { name: unknown }[]): string =>
  joinUnique(items.map(({ name }) => String(name)));

const joinUnique = (texts: readonly string[]): string => [...new Set(texts)].join(", ");

/** Says where RedlockModule must be imported to shut down after all workers. */
function adviseMove(root: Module, position: Position): string {
  const place = `directly in the imports of the @Module() decorator of ${root.name}, and import RedlockModule nowhere else`;
  if (position === "last") return `put RedlockModule last, ${place}`;

  // A database module that shut down before ours would fail the work that is still running. The check cannot recognise
  // one, so the advice covers both cases.
  const order = `put your database module first and RedlockModule second, ${place}. If you have no database module, put RedlockModule first. The database module and the modules that it injects from must not use locks or queues`;
  if (readDynamicImports(root).length === 0) return order;
  // Nest finds a dynamic module's imports before those of its decorator, and before their own imports, such as the
  // global module inside TypeOrmModule. So no place among them is both after the database and before the workers.
  return `move all imports of the dynamic module { module: ${root.name}, imports } to its @Module() decorator. Then ${order}`;
}

/** Finds the root module, but skips a wrapper with a single import, such as the root of a testing module. */
function findRoot(modules: readonly Module[], tooLate: readonly Module[] = []): Module {
  // The first module is Nest's own. A module is followed by its first import.
  const [, ...candidates] = modules;
  return candidates.find((module, index) => {
    const imports = [...readStaticImports(module), ...readDynamicImports(module)];
    return imports.length !== 1 || isOwn(candidates[index + 1]!) || tooLate.includes(module);
  })!;
}

const readStaticImports = (module: Module): unknown[] =>
  Reflect.getMetadata("imports", module.metatype) ?? [];

const readDynamicImports = (module: Module): unknown[] =>
  module["container"].getDynamicMetadataByToken(module.token, "imports");
