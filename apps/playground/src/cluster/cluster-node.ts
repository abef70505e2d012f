import type { Command } from "@redlatch/core";
import { type MemoryNode, memoryNode, type VirtualClock } from "@redlatch/testing";

/** What the workers see of a node. `cut off` means that the node runs, but no message gets through. */
export type NodeState = MemoryNode["state"] | "cut off";

/** Who holds the lock, by what one node has stored. */
export interface StoredLock {
  readonly token: string;
  /** The name of the worker. */
  readonly holder: string;
  readonly remainingMs: number;
}

/** The reply to a command, and the lock as the command has left it. */
export interface Execution {
  readonly reply: unknown;
  readonly lock: StoredLock | undefined;
}

/** What the workers lock. */
export const RESOURCE = "counter";

/** The key of the lock on the nodes. */
export const LOCK_KEY = `lock:${RESOURCE}`;

/** A Redis server with a clock of its own. */
export class ClusterNode {
  readonly redis: MemoryNode;
  /** How far its clock is ahead of the true time. */
  clockAheadMs = 0;
  #isCutOff = false;
  /** What to call for each lost message. */
  #lost: (() => void)[] = [];
  /** The commands that have arrived while the node hangs. */
  readonly #heldBack: (() => void)[] = [];
  readonly #clock: VirtualClock;
  #quarantinedUntilMs = 0;

  constructor(name: string, clock: VirtualClock) {
    this.#clock = clock;
    this.redis = memoryNode({ name, clock: { wallMs: () => clock.wallMs() + this.clockAheadMs } });
  }

  get name(): string {
    return this.redis.name;
  }

  get state(): NodeState {
    return this.#isCutOff && this.redis.state !== "down" ? "cut off" : this.redis.state;
  }

  /** Delivers a message, or loses it if the node is cut off. Then `onLost` is called when it can be reached again. */
  deliver(message: () => void, onLost: () => void): void {
    if (this.#isCutOff) this.#lost.push(onLost);
    else message();
  }

  /** Runs a command, or holds it back while the node hangs. An error is a reply, too. */
  run(command: Command): Promise<Execution> {
    return new Promise((resolve) => {
      const execute = (): void => resolve({ reply: this.#reply(command), lock: this.readLock() });
      if (this.redis.state === "hung") this.#heldBack.push(execute);
      else execute();
    });
  }

  /** Ends the node. The commands that it has held back fail. */
  kill(): void {
    this.redis.kill();
    this.#runHeldBack();
  }

  resume(): void {
    this.redis.resume();
    this.#runHeldBack();
  }

  cutOff(): void {
    this.#isCutOff = true;
  }

  reconnect(): void {
    this.#isCutOff = false;
    const lost = this.#lost;
    this.#lost = [];
    for (const onLost of lost) this.#clock.after(0, onLost);
  }

  /** How long the restart guard keeps the node from voting, by the last vote that said so. */
  get quarantinedMs(): number {
    return Math.max(0, this.#quarantinedUntilMs - this.#clock.now);
  }

  noteQuarantine(ms: number): void {
    this.#quarantinedUntilMs = this.#clock.now + ms;
  }

  /** Reads the key of the lock. Undefined if it is free. */
  readLock(): StoredLock | undefined {
    const stored = this.redis.dump()[LOCK_KEY];
    if (typeof stored?.value !== "string") return undefined;
    const [token = "", holder = ""] = stored.value.split(":");
    return { token, holder, remainingMs: Math.max(0, stored.remainingMs ?? 0) };
  }

  #runHeldBack(): void {
    for (const execute of this.#heldBack.splice(0)) execute();
  }

  #reply(command: Command): unknown {
    try {
      return this.redis.execute(command);
    } catch (error) {
      return error;
    }
  }
}
