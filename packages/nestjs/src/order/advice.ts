import { isOwn, type Module, type Position } from "./modules.ts";

/** Says where RedlockModule must be imported to shut down after all workers. */
export function adviseMove(root: Module, position: Position): string {
  // A database module that shut down before ours would fail the work that is still running.
  const exception =
    position === "first"
      ? ". Only your database module should come before it, and that module must not use locks or queues"
      : "";
  return `put RedlockModule ${position}, directly in ${nameImports(root, position)}, and import it nowhere else${exception}`;
}

/** Finds the root module, but skips a wrapper with a single import, such as the root of a testing module. */
export function findRoot(modules: readonly Module[], tooLate: readonly Module[] = []): Module {
  // The first module is Nest's own. A module is followed by its first import.
  const [, ...candidates] = modules;
  return candidates.find((module, index) => {
    const imports = [...readStaticImports(module), ...readDynamicImports(module)];
    return imports.length !== 1 || isOwn(candidates[index + 1]!) || tooLate.includes(module);
  })!;
}

/** Nest finds the imports of a dynamic module before those in the decorator of its class. */
function nameImports(root: Module, position: Position): string {
  return position === "first" && readDynamicImports(root).length > 0
    ? `the imports of the dynamic module { module: ${root.name}, imports }`
    : `the imports of the @Module() decorator of ${root.name}`;
}

const readStaticImports = (module: Module): unknown[] =>
  Reflect.getMetadata("imports", module.metatype) ?? [];

const readDynamicImports = (module: Module): unknown[] =>
  module["container"].getDynamicMetadataByToken(module.token, "imports");
