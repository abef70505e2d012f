import assert from "node:assert/strict";
import { createRequire } from "node:module";

// Checks the built package: every way to import something from the original gives one and the same value.
// It compares with version 5, because version 6 exports only the main module.

const require = createRequire(import.meta.url);
const PACKAGE = "@redlatch/redis-semaphore";
const MODULES = [
  "index",
  "Lock",
  "misc",
  "RedisMutex",
  "RedisSemaphore",
  "RedisMultiSemaphore",
  "RedlockMutex",
  "RedlockSemaphore",
  "RedlockMultiSemaphore",
  "errors/LostLockError",
  "errors/TimeoutError",
];
const [ours, original] = [require(PACKAGE), require("original5")];

for (const path of ["", ...MODULES.flatMap((name) => [`/lib/${name}`, `/lib/${name}.js`])]) {
  const [required, imported] = [require(PACKAGE + path), await import(PACKAGE + path)];
  assert.equal(imported.default, required, path);
  for (const [name, value] of Object.entries(require(`original5${path}`))) {
    const where = `${name} of ${PACKAGE}${path}`;
    const mainName = Object.keys(original).find((key) => original[key] === value);
    assert.equal(typeof required[name], typeof value, where);
    if (mainName) assert.equal(required[name], ours[mainName], where);
    if (name !== "default") assert.equal(imported[name], required[name], where);
  }
}
