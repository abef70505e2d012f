import type { RedisNode } from "../base/redis-node.ts";
import type { Clock } from "../runtime/clock.ts";
import type { ScriptForm } from "./script.ts";

/** How long the text of a script is taken to have arrived if the node has never answered it, in milliseconds. */
const UNCONFIRMED_MS = 10_000;

/** For how long the hash of a script is enough, by the monotonic clock. */
interface Knowledge {
  /** Until the first command without a reply has its timeout. */
  untilMs: number;
  /** How far the replies to other scripts may move that time. Infinity once the node has run this one. */
  readonly limitMs: number;
}

/**
 * In Workers: the scripts for which one node needs only the hash. A command may be cancelled, or end with its request,
 * and then nobody hears a NOSCRIPT. So a node gets the text of a script first, and again whenever the commands with that
 * script have had no reply for a whole timeout.
 */
export class KnownScripts {
  readonly #clock: Clock;
  readonly #byHash = new Map<string, Knowledge>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Chooses the form of a command that is sent now, and whose reply is due within `timeoutMs`. */
  chooseForm(sha: string, timeoutMs: number): ScriptForm {
    const nowMs = this.#clock.monotonicMs();
    const known = this.#byHash.get(sha);
    if (known && nowMs < known.untilMs) {
      known.untilMs = Math.min(known.untilMs, nowMs + timeoutMs);
      return "hash";
    }
    this.#byHash.set(sha, { untilMs: nowMs + timeoutMs, limitMs: nowMs + UNCONFIRMED_MS });
    return "text";
  }

  /**
   * Notes that the node has run a script. If the hash was enough, the node has not lost the other scripts either. That
   * matters for the release on a distant node, whose own reply is rarely heard.
   */
  noteRun(sha: string, form: ScriptForm): void {
    this.#byHash.set(sha, { untilMs: Infinity, limitMs: Infinity });
    if (form === "hash") for (const known of this.#byHash.values()) known.untilMs = known.limitMs;
  }

  /** Notes a NOSCRIPT. A node that has lost one script has usually lost all. */
  noteLoss(): void {
    this.#byHash.clear();
  }
}

/** By the name of the node, because each request may create its own nodes and Redlock. */
const knownByClock = new WeakMap<Clock, Map<string, KnownScripts>>();

export function getKnownScripts({ name }: RedisNode, clock: Clock): KnownScripts {
  const knownByName = knownByClock.getOrInsertComputed(clock, () => new Map());
  return knownByName.getOrInsertComputed(name, () => new KnownScripts(clock));
}
