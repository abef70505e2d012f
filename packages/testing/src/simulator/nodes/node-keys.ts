import type { MemoryNode } from "../../redis/memory-node.ts";
import type { NodeClock } from "./node-clock.ts";

/** A key on a node, from when it appeared until it expires, in true time. */
export interface Presence {
  /** The token in the key. */
  readonly token: string;
  readonly sinceMs: number;
  /** When the node was asked to set the key. */
  askedMs: number;
  /**
   * True if nobody can know how long the key stays, because it was changed by a duplicate, or by lost data or a set
   * clock.
   */
  unasked: boolean;
  expiresAtMs: number;
  goneAtMs: number;
  /** The tokens whose key the node had lost before this one appeared, and should still have had. */
  readonly tainted: readonly string[];
}

/** A key that a node has lost too early. */
type Ghost = Pick<Presence, "token" | "askedMs" | "goneAtMs" | "tainted">;

/** Why a key was set or changed. */
export interface Cause {
  readonly askedMs: number;
  readonly unasked: boolean;
  /** Whether the command only gives an existing key another token. */
  readonly isSwap?: boolean;
}

/** The keys of a node as an observer sees them, with those that were lost, and since when each one exists. */
export class NodeKeys {
  readonly #memory: MemoryNode;
  readonly #clock: NodeClock;
  readonly #isLock: (key: string) => boolean;
  readonly #presences = new Map<string, Presence>();
  readonly #ghosts = new Map<string, Ghost[]>();

  constructor(memory: MemoryNode, clock: NodeClock, isLock: (key: string) => boolean) {
    this.#memory = memory;
    this.#clock = clock;
    this.#isLock = isLock;
  }

  /** Returns the current key, if there is one. */
  find(key: string, nowMs: number): Presence | undefined {
    const presence = this.#presences.get(key);
    return presence && presence.goneAtMs >= nowMs ? presence : undefined;
  }

  /** Returns the key and its holder, even if it has expired. */
  last(key: string): Presence | undefined {
    return this.#presences.get(key);
  }

  /** Returns whether the node has the key with this token, or would have it without lost data. */
  shouldHold(key: string, token: string, nowMs: number): boolean {
    if (this.find(key, nowMs)?.token === token) return true;
    const ghosts = this.#ghosts.get(key);
    return ghosts?.some((ghost) => ghost.token === token && ghost.goneAtMs >= nowMs) ?? false;
  }

  /** Returns the tokens whose key the node should still have had when it granted this one. */
  forgottenTokens(key: string, token: string, nowMs: number): readonly string[] {
    const present = this.find(key, nowMs);
    if (present?.token === token) return present.tainted;
    const ghosts = this.#ghosts.get(key) ?? [];
    return (
      ghosts.find((ghost) => ghost.token === token && ghost.goneAtMs >= nowMs)?.tainted ?? NONE
    );
  }

  /** Returns all keys, including those that have expired and were not looked at since. */
  all(): Iterable<[key: string, presence: Presence]> {
    return this.#presences;
  }

  /** Returns all keys that have not expired. */
  standing(nowMs: number): [key: string, presence: Presence][] {
    return [...this.#presences].filter(([, { goneAtMs }]) => goneAtMs >= nowMs);
  }

  /** Looks at a key after a command. Returns the previous key if that has ended. */
  look(key: string, nowMs: number, cause: Cause): Presence | undefined {
    const entry = this.#memory.peek(key);
    const before = this.#presences.get(key);
    const token = entry && parseToken(entry.value);
    if (entry && before && before.token === token && before.goneAtMs >= nowMs) {
      if (entry.expiresAtMs !== before.expiresAtMs) {
        before.expiresAtMs = entry.expiresAtMs;
        before.unasked ||= cause.unasked;
        before.goneAtMs = this.#clock.goneAtMs(entry.expiresAtMs);
      }
      return undefined;
    }
    if (entry && token !== undefined) {
      const swapped = cause.isSwap ? this.find(key, nowMs) : undefined;
      this.#presences.set(key, {
        token,
        sinceMs: nowMs,
        askedMs: swapped?.askedMs ?? cause.askedMs,
        unasked: cause.unasked || swapped?.unasked === true,
        expiresAtMs: entry.expiresAtMs,
        goneAtMs: this.#clock.goneAtMs(entry.expiresAtMs),
        tainted: [...(swapped?.tainted ?? NONE), ...this.#lost(key, nowMs)],
      });
    } else if (before) {
      this.#presences.delete(key);
    }
    return before;
  }

  /** Lets the node lose data or time by `disaster`, and remembers which keys it should still have. */
  suffer(nowMs: number, disaster: () => void): void {
    const before = this.standing(nowMs).map(([key, { token, askedMs, goneAtMs, tainted }]) => ({
      key,
      token,
      askedMs,
      goneAtMs,
      tainted,
    }));
    disaster();
    const cause = { askedMs: nowMs, unasked: true };
    for (const [key] of [...this.#presences]) this.look(key, nowMs, cause);
    for (const key of Object.keys(this.#memory.dump())) {
      if (this.#isLock(key)) this.look(key, nowMs, cause);
    }
    for (const [key, presence] of this.#presences) {
      // Older data was restored, and with it a key that the node had lost.
      if (presence.sinceMs === nowMs) presence.askedMs = this.#askedMs(key, presence);
      const goneAtMs = this.#clock.goneAtMs(presence.expiresAtMs);
      if (Math.abs(goneAtMs - presence.goneAtMs) > 0.1) presence.unasked = true;
      presence.goneAtMs = goneAtMs;
    }
    for (const { key, ...ghost } of before) {
      const { token, goneAtMs } = ghost;
      const now = this.find(key, nowMs);
      if (now?.token === token && now.goneAtMs >= goneAtMs) continue;
      const ghosts = this.#ghosts.get(key) ?? [];
      this.#ghosts.set(key, [...ghosts, ghost]);
    }
  }

  /** Returns since when the node was asked for a key, even if it has lost the key in between. */
  #askedMs(key: string, { token, askedMs }: Presence): number {
    const lost = this.#ghosts.get(key)?.find((ghost) => ghost.token === token);
    return lost?.askedMs ?? askedMs;
  }

  #lost(key: string, nowMs: number): readonly string[] {
    const ghosts = this.#ghosts.get(key);
    if (!ghosts) return NONE;
    return ghosts.flatMap(({ token, goneAtMs }) => (goneAtMs >= nowMs ? token : NONE));
  }
}

const NONE: readonly string[] = [];

/** Returns the holder's token: the part of the value before the owner label. */
function parseToken(value: unknown): string | undefined {
  if (typeof value !== "string") return undefined;
  const end = value.indexOf(":");
  return end < 0 ? value : value.slice(0, end);
}
