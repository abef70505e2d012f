import type { LostKeysCheck, ReplacementListener } from "@redlatch/core/internal";
import type { Process } from "../clients/process.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { World } from "../world.ts";

/** What the watch needs of its link. */
export interface WatchedLink {
  /** Whether a reading would get through. */
  works(): boolean;
  /** How long until the next try to reconnect. Infinity for a pool, which finds a new server only by its replies. */
  reconnectMs(): number;
  /** Called before the listeners learn of another server. */
  onNotice(): void;
}

/** What an adapter with the server check knows: which run of a server is behind its node, and since when. */
export class ServerWatch {
  readonly #world: World;
  readonly #process: Process;
  readonly #node: SimulatedNode;
  readonly #link: WatchedLink;
  readonly #listeners = new Set<ReplacementListener>();
  #run: number | undefined;
  /** When it last found another run, by the monotonic clock of its process. */
  #replacedMs = -Infinity;
  #isReconnecting = false;

  constructor(world: World, process: Process, node: SimulatedNode, link: WatchedLink) {
    this.#world = world;
    this.#process = process;
    this.#node = node;
    this.#link = link;
    node.onReplacement(() => this.#reconnect());
  }

  get listeners(): number {
    return this.#listeners.size;
  }

  /** Adds a listener, and returns a function that removes it. */
  watch(listener: ReplacementListener): () => void {
    this.#process.touch();
    this.#listeners.add(listener);
    this.#reconnect();
    return () => {
      this.#listeners.delete(listener);
    };
  }

  /** Whether a later run has answered already, so that the connection to this one is closed. */
  isOver(run: number): boolean {
    return run < (this.#run ?? run);
  }

  /** A run of the server has answered. Call it in a turn of the process. */
  noteRun(run: number): void {
    this.#run ??= run;
    if (run <= this.#run) return;
    this.#run = run;
    this.#replacedMs = this.#process.clock.monotonicNowMs();
    this.#link.onNotice();
    for (const listener of [...this.#listeners]) listener(() => true);
  }

  /** Tells the core if the server has been replaced since it granted the keys of a lost lease. */
  answer(check: LostKeysCheck): void {
    const replacedAgoMs = this.#process.clock.monotonicNowMs() - this.#replacedMs;
    if (replacedAgoMs < check.grantedAgoMs()) check.onReplaced();
  }

  get #isOutdated(): boolean {
    return this.#listeners.size > 0 && this.#run !== this.#node.run;
  }

  /** While there are listeners, looks for the new server without waiting for a command. */
  #reconnect(): void {
    if (this.#isReconnecting || !this.#isOutdated || this.#process.state === "ended") return;
    this.#isReconnecting = true;
    this.#world.at(this.#world.nowMs + this.#link.reconnectMs(), () => {
      this.#isReconnecting = false;
      const { run } = this.#node;
      if (!this.#link.works()) this.#reconnect();
      else if (this.#isOutdated) this.#process.deliver(() => this.noteRun(run));
    });
  }
}
