import type { FactoryProvider, ModuleMetadata } from "@nestjs/common";
import type { RedisNode, RedlockOptions } from "@redlatch/core";

/** The options of a `Redlock`, its nodes, and how to shut it down. */
export interface RedlockModuleOptions extends RedlockOptions {
  /**
   * One node for each independent Redis master, from any adapter.
   *
   * @example
   * ```ts
   * // with-several-servers.ts
   * import { Redis } from "ioredis";
   * import { ioredisNode } from "@redlatch/ioredis";
   * import { RedlockModule } from "@redlatch/nestjs";
   *
   * export const locks = RedlockModule.forRootAsync({
   *   useFactory() {
   *     const urls = process.env["REDIS_URLS"];
   *     if (!urls) throw new Error("REDIS_URLS is missing: redis://host:port, with commas");
   *     const clients = urls
   *       .split(",")
   *       .filter(Boolean)
   *       .map((url) => new Redis(url));
   *     return {
   *       nodes: clients.map((client) => ioredisNode(client)),
   *       disconnect: () => clients.forEach((client) => client.disconnect()),
   *     };
   *   },
   * });
   * ```
   */
  readonly nodes: readonly RedisNode[];
  /**
   * Closes your Redis clients. The module calls it once, after it has closed the Redlock, awaits it, and logs its
   * error. Avoid ioredis' `quit()` and node-redis' `close()`, which wait for a server that hangs.
   */
  readonly disconnect?: (() => unknown) | undefined;
  /**
   * How long running callbacks and locked methods may continue at shutdown before their signal aborts, from 0 to
   * Infinity milliseconds. The module calls `close({ drain: true, graceMs })` in its `onApplicationShutdown` hook. Nest
   * waits for requests and queue jobs before that hook, without a time limit.
   *
   * @defaultValue 5_000
   */
  readonly graceMs?: number | undefined;
}

/** The argument of `RedlockModule.forRootAsync`. */
export interface RedlockModuleAsyncOptions {
  /** Returns the options, or a promise of them. Its arguments are the providers in `inject`. */
  readonly useFactory: FactoryProvider<RedlockModuleOptions>["useFactory"];
  /**
   * The tokens of the providers that `useFactory` needs. They must not come from a module that has or injects a queue.
   * If one does, have the factory create its own client, or move that provider to a module that injects no queue.
   *
   * Give the module its own copy of an injected client, because locks fail as soon as another module closes the
   * original.
   *
   * @example
   * ```ts
   * // with-client.ts
   * import { Redis } from "ioredis";
   * import { ioredisNode } from "@redlatch/ioredis";
   * import { RedlockModule } from "@redlatch/nestjs";
   *
   * export const locks = RedlockModule.forRootAsync({
   *   // Unless a global module provides `Redis`, also add that module as `imports`.
   *   inject: [Redis],
   *   useFactory(shared: Redis) {
   *     const redis = shared.duplicate();
   *     return { nodes: [ioredisNode(redis)], disconnect: () => redis.disconnect() };
   *   },
   * });
   * ```
   */
  readonly inject?: FactoryProvider["inject"];
  /** The modules that export those providers, unless they are global. */
  readonly imports?: ModuleMetadata["imports"];
}

/** Checks the module's own options at start-up. Otherwise a mistake would only show at shutdown. */
export function checkOptions(options: RedlockModuleOptions): void {
  if (options?.nodes === undefined) {
    throw new TypeError(
      "RedlockModule has no nodes: pass options such as { nodes: [ioredisNode(redis)] } to forRoot, or return them from useFactory",
    );
  }
  const { disconnect, graceMs } = options;
  if (disconnect !== undefined && typeof disconnect !== "function") {
    throw new TypeError(
      `disconnect must be a function, such as () => redis.disconnect(), got a value of type ${typeof disconnect}`,
    );
  }
  if (graceMs === undefined) return;
  if (typeof graceMs !== "number") {
    throw new TypeError(`graceMs must be a number, got a value of type ${typeof graceMs}`);
  }
  if (Number.isNaN(graceMs) || graceMs < 0) {
    throw new RangeError(`graceMs must be 0 to Infinity milliseconds, got ${graceMs}`);
  }
}
