import type { FactoryProvider, ModuleMetadata } from "@nestjs/common";
import type { RedisNode, RedlockOptions } from "@redlatch/core";

/** The options of a `Redlock`, its nodes, and how to shut it down. */
export interface RedlockModuleOptions extends RedlockOptions {
  /** One node for each independent Redis master, from any adapter. */
  readonly nodes: readonly RedisNode[];
  /** Closes your Redis clients. The module calls it once, after it has closed the Redlock, and awaits its result. */
  readonly disconnect?: (() => unknown) | undefined;
  /**
   * How long running work may continue at shutdown before its signal aborts, from 0 to Infinity milliseconds.
   *
   * @defaultValue 5_000
   */
  readonly graceMs?: number | undefined;
}

/** The argument of `RedlockModule.forRootAsync`. */
export interface RedlockModuleAsyncOptions {
  /** Returns the options, or a promise of them. Its arguments are the providers in `inject`. */
  readonly useFactory: FactoryProvider<RedlockModuleOptions>["useFactory"];
  /** The tokens of the providers that `useFactory` needs. They must not come from a module that has or injects a queue. */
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
