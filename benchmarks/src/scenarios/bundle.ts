import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build, version } from "esbuild";
import { TARGET } from "../../../tests/language.ts";
import type { Scenario } from "../scenario.ts";
import { redisSemaphore } from "../subjects/redis-semaphore.ts";
import { redlock4 } from "../subjects/redlock-4.ts";
import { redlock5 } from "../subjects/redlock-5.ts";
import { redlockUniversal } from "../subjects/redlock-universal.ts";
import { sesamecareRedlock } from "../subjects/sesamecare-redlock.ts";
import { simpleRedisMutex } from "../subjects/simple-redis-mutex.ts";

/** What a program imports to use a library. */
type Import = readonly [name: string, code: string];

const IMPORTS: readonly Import[] = [
  [
    "Redlatch",
    `export { Redlock } from "@redlatch/core"; export { ioredisNode } from "@redlatch/ioredis"`,
  ],
  [redlock5.name, `export { default } from "redlock"`],
  [redlock4.name, `export { default } from "redlock4"`],
  [sesamecareRedlock.name, `export { Redlock } from "@sesamecare-oss/redlock"`],
  [redisSemaphore.name, `export { RedlockMutex } from "redis-semaphore"`],
  [redlockUniversal.name, `export { createRedlock, IoredisAdapter } from "redlock-universal"`],
  [simpleRedisMutex.name, `export { lock } from "simple-redis-mutex"`],
];

/** A driver for scale. */
const IOREDIS: Import = ["the driver ioredis alone", `export { Redis } from "ioredis"`];

/** Drivers do not count for a library, because every program has one already. */
const DRIVERS = ["ioredis", "redis", "@valkey/valkey-glide"];
/** The folder from which the libraries are resolved. */
const PACKAGE = fileURLToPath(new URL("../..", import.meta.url));

export const bundle: Scenario = {
  name: "bundle",
  title: "Size in a bundle",
  secondsFor: () => 1,
  async run() {
    const rows = [...IMPORTS.map((entry) => createRow(entry, DRIVERS)), createRow(IOREDIS, [])];
    return {
      tables: [
        {
          title: "Kilobytes",
          columns: ["library", "minified", "minified and gzipped"],
          rows: await Promise.all(rows),
        },
      ],
      notes: [
        `The lock and its adapter are bundled for Node by esbuild ${version}, with their dependencies but without the driver.`,
      ],
    };
  },
};

async function createRow([name, code]: Import, external: string[]): Promise<string[]> {
  const bytes = await createBundle(code, external);
  return [name, ...[bytes, gzipSync(bytes)].map(({ length }) => (length / 1_000).toFixed(1))];
}

async function createBundle(code: string, external: string[]): Promise<Uint8Array> {
  const { outputFiles } = await build({
    stdin: { contents: code, resolveDir: PACKAGE },
    bundle: true,
    minify: true,
    write: false,
    format: "esm",
    platform: "node",
    target: TARGET,
    external,
    logLevel: "silent",
  });
  return outputFiles[0]?.contents ?? new Uint8Array();
}
