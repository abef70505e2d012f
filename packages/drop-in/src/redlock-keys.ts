import {
  type Contents,
  formatValue,
  MutexPrimitive,
  type RedisNode,
  type ScriptCommand,
  type Vote,
} from "@redlatch/core/internal";
import { CORE_SETTINGS } from "./core-settings.ts";
import { RELEASE } from "./lua/scripts.generated.ts";

/** The keys of a lock of `redlock`: a plain lock of the core, without a prefix. */
export class RedlockKeys extends MutexPrimitive {
  #deletedOn: Set<string> | undefined;

  constructor(keys: readonly string[]) {
    super(keys, CORE_SETTINGS);
  }

  /**
   * Programs acquire again or quit their client without waiting for the reply. So this is a single command with a short
   * script. EVALSHA could need a second one.
   */
  override release(_: RedisNode, { value }: Contents): ScriptCommand {
    const parse = (node: string, reply: string): Vote => this.#readRelease(node, reply);
    return { script: RELEASE, keys: this.resources, args: [value], sendsText: true, parse };
  }

  /** Whether any release has deleted all keys on this node, including those that the core repeats in the background. */
  wereDeletedOn(node: string): boolean {
    return this.#deletedOn?.has(node) === true;
  }

  #readRelease(node: string, reply: string): Vote {
    if (reply === "0" || reply === "") return { node, outcome: "denied", free: true };
    if (reply !== "all deleted") throw new Error(`unexpected reply ${formatValue(reply)}`);
    this.#deletedOn ??= new Set();
    this.#deletedOn.add(node);
    return { node, outcome: "granted" };
  }
}
