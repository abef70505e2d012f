import { createRequire } from "node:module";

// Stands for the package `typescript` in tests. Before Node imports a CommonJS file, it scans the file for exports. For
// the compiler, that takes several times as long as loading it.
export default createRequire(import.meta.url)("typescript");
