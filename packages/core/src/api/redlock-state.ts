import { createEngine, type Engine, isolateCalls } from "../acquire/engine.ts";
import { RedlockClosedError } from "../base/errors.ts";
import { RedlockEventEmitter } from "../base/events.ts";
import { refuseBuiltInOptions } from "../base/mistakes.ts";
import type { RedlockOptions, UsingOptions } from "../base/options.ts";
import type { RedisNode } from "../base/redis-node.ts";
import { resolveOptions, type Settings } from "../base/settings.ts";
import { checkVersion, VERSION } from "../base/version.ts";
import { createNodeGroup } from "../nodes/node-group.ts";
import type { Overtime } from "../quorum/overtime.ts";
import type { GuardAction } from "../quorum/restart-guard.ts";
import { type CloseSettings, closeEngine } from "./close.ts";

/** What a call runs with. */
export interface OpenedCall {
  readonly engine: Engine;
  readonly settings: Settings;
}

/** What `inspect` runs with. */
export interface OpenedInspection extends OpenedCall {
  readonly guardAction: Exclude<GuardAction, "trust">;
  /** Its rounds share the time for a stall. */
  readonly overtime: Overtime;
}

/** The inside of a Redlock, on which its own methods and all features build. */
export class RedlockState {
  readonly version: string = VERSION;
  /** The defaults of a call. */
  readonly settings: Settings;
  /** The defaults of a call that runs work. */
  readonly usingSettings: Settings;
  readonly events: RedlockEventEmitter = new RedlockEventEmitter();
  /** A call gets its engine from `openEngine`. */
  readonly engine: Engine;
  /** The nested calls. `@redlatch/reentrant` keeps them here, so that its copies and every Proxy find the same ones. */
  reentrant: unknown;
  /** Whether `inspect` begins the restart guard's quarantine. The commands of `redlatch` that only look turn that off. */
  guardAction: OpenedInspection["guardAction"] = "begin";
  #closing: Promise<void> | undefined;

  constructor(nodes: readonly RedisNode[], options: RedlockOptions) {
    refuseBuiltInOptions(options);
    this.settings = resolveOptions(options);
    this.usingSettings = { ...this.settings, autoExtend: options.autoExtend ?? true };
    const nodeGroup = createNodeGroup([...nodes], this.settings.clock, this.events);
    this.engine = createEngine(nodeGroup, this.settings);
  }

  /**
   * Returns the engine and the settings for a new call.
   *
   * @throws RedlockClosedError (CLOSED) after `close()`.
   */
  open(options?: UsingOptions, defaults?: Settings): OpenedCall {
    return { engine: this.openEngine(), settings: this.resolve(options, defaults) };
  }

  /** @throws RedlockClosedError (CLOSED) after `close()`. */
  openInspection(): OpenedInspection {
    const overtime = { callStartMs: this.settings.clock.monotonicMs() };
    return { ...this.open(), guardAction: this.guardAction, overtime };
  }

  /** @throws RedlockClosedError (CLOSED) after `close()`. */
  openEngine(): Engine {
    if (this.#closing) throw new RedlockClosedError();
    const { engine } = this;
    return engine.nodeGroup.platform.isolatesCalls ? isolateCalls(engine) : engine;
  }

  /** Checks the options of a call, and takes the others from `defaults`. */
  resolve(options: UsingOptions | undefined, defaults: Settings = this.settings): Settings {
    if (options === undefined) return defaults;
    refuseBuiltInOptions(options);
    return resolveOptions(options, defaults);
  }

  /** A second call waits for the first. */
  close(options: CloseSettings): Promise<void> {
    if (!this.#closing) {
      const { promise, resolve } = Promise.withResolvers<void>();
      // Set first, because a listener of a `lease.signal` may call this Redlock.
      this.#closing = promise;
      resolve(closeEngine(this.engine, this.settings, options));
    }
    return this.#closing;
  }
}

/**
 * The only way for a feature into a Redlock. It reads a property instead of using `instanceof`, because the Redlock may
 * come from another copy of this version, or be behind a Proxy that forwards nothing else.
 *
 * @throws TypeError if `redlock` is not a Redlock, or comes from another version.
 */
export function getRedlockState(redlock: unknown): RedlockState {
  const state: RedlockState | undefined = Object(redlock)["~state"]?.();
  if (!state) throw new TypeError(`the first argument must be a Redlock, got ${typeof redlock}`);
  checkVersion("Redlock", state.version);
  return state;
}
