import { enableCompileCache, registerHooks } from "node:module";
import { pathToFileURL } from "node:url";
import { inRepository } from "../../../../scripts/repository.mjs";
import { listModules } from "../../../../scripts/workspace.mjs";

// For the tools, and for processes that tests start. After this module has run, imports of this repository's packages
// use their sources, as in the tests. Node would otherwise load their builds, which may be missing or stale, and which
// do not export `@redlatch/core/internal`.

// Otherwise each process would strip the types of several hundred files again.
enableCompileCache(inRepository(".cache/compiled"));

const SOURCES = new Map(listModules().map(({ name, source }) => [name, source]));

registerHooks({
  resolve(specifier, context, next) {
    const source = SOURCES.get(specifier);
    return next(source ? pathToFileURL(source).href : specifier, context);
  },
});
