import type { RedisNode } from "../base/redis-node.ts";
import type { Clock } from "../runtime/clock.ts";
import type { ScriptForm } from "./script.ts";

/**
 * In Workers: the scripts for which one node needs only the hash. A command may be cancelled, or end with its request,
 * and then nobody hears a NOSCRIPT. So a node gets the text of a script first, and again whenever the commands with that
 * script have had no reply for a whole timeout.
 */
export class KnownScripts {
  readonly #clock: Clock;
  /** By hash: until when that is enough, by the monotonic clock. Infinity while no reply is missing. */
  readonly #untilMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Chooses the form of a command that is sent now, and whose reply is due within `timeoutMs`. */
  chooseForm(sha: string, timeoutMs: number): ScriptForm {
    const nowMs = this.#clock.monotonicMs();
    const [untilMs, dueMs] = [this.#untilMs.get(sha) ?? -Infinity, nowMs + timeoutMs];
    const isKnown = nowMs < untilMs;
    this.#untilMs.set(sha, isKnown ? Math.min(untilMs, dueMs) : dueMs);
    return isKnown ? "hash" : "text";
  }

  /**
   * Notes that the node has run a script. If the hash was enough, the node has not lost the other scripts either. That
   * matters for the release on a distant node, whose own reply is rarely heard.
   */
  noteRun(sha: string, form: ScriptForm): void {
    const known = form === "hash" ? [sha, ...this.#untilMs.keys()] : [sha];
    for (const each of known) this.#untilMs.set(each, Infinity);
  }

  /** Notes a NOSCRIPT. A node that has lost one script has usually lost all. */
  noteLoss(): void {
    this.#untilMs.clear();
  }
}

/** By the name of the node, because each request may create its own nodes and Redlock. */
const knownByClock = new WeakMap<Clock, Map<string, KnownScripts>>();

export function getKnownScripts({ name }: RedisNode, clock: Clock): KnownScripts {
  const knownByName = knownByClock.get(clock) ?? new Map<string, KnownScripts>();
  const known = knownByName.get(name) ?? new KnownScripts(clock);
  knownByClock.set(clock, knownByName.set(name, known));
  return known;
}
