import { createRequire } from "node:module";
import type * as Repository from "../../../scripts/repository.mjs";

// VitePress would bundle a module that we import. Its old esbuild would then read scripts/tsconfig.json, and warn that
// it does not know the target.
const require = createRequire(import.meta.url);
const repository: typeof Repository = require("../../../scripts/repository.mjs");

export const { inRepository, repositoryAddress } = repository;
