import type { ScriptTarget } from "typescript";
import tsconfig from "../tsconfig.base.json" with { type: "json" };

// The language of `tsconfig.base.json`, for code that calls a compiler or a bundler itself.

/** The target, as a name that esbuild and TypeScript's `ScriptTarget` both know. */
export const TARGET = tsconfig.compilerOptions.target as keyof typeof ScriptTarget;

/** The files of `lib`, which TypeScript's compiler API takes instead of the names. */
export const LIBRARIES: string[] = tsconfig.compilerOptions.lib.map(
  (name) => `lib.${name.toLowerCase()}.d.ts`,
);
