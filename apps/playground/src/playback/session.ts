import type { Address } from "../address/address.ts";
import {
  type Action,
  applyAction,
  hasTarget,
  type Intervention,
} from "../address/interventions.ts";
import { Cluster } from "../cluster/cluster.ts";
import { DEFAULT_CONDITIONS } from "../cluster/settings.ts";
import { STORIES } from "../stories/stories.ts";
import type { Story } from "../stories/story.ts";
import { Storyteller } from "../stories/storyteller.ts";
import { Player } from "./player.ts";
import { SPEEDS, type Speed } from "./speed.ts";

/** The virtual clock rounds a shorter delay up, so an action would miss its time. */
const SHORTEST_DELAY_MS = 0.001;

/** What an address shows, from its beginning: a cluster, what is done to it, and perhaps a story. */
export class Session {
  readonly cluster: Cluster;
  readonly player: Player;
  readonly story: Story | undefined;
  readonly #storyteller: Storyteller | undefined;
  /** The actions that are still to come, with the functions that cancel them. */
  readonly #pending = new Map<Intervention, () => void>();
  #address: Address;
  #pausesAfterLastAction = false;
  #onText: (text: string, isLast: boolean) => void = () => {};
  #onInterrupt: () => void = () => {};

  constructor(address: Address) {
    this.story = STORIES.find(({ id }) => id === address.story);
    this.#address = { ...address, story: this.story?.id };
    const chosen = this.story?.conditions ?? address.settings;
    this.cluster = new Cluster({ ...DEFAULT_CONDITIONS, ...chosen });
    this.#storyteller = this.story && new Storyteller(this.story, this.cluster);
    this.player = new Player(this.cluster, this.#storyteller, (text) => {
      const isLast = !this.isTelling;
      if (isLast) this.#endStory();
      this.#onText(text, isLast);
    });
    if (address.speed && Object.hasOwn(SPEEDS, address.speed)) {
      this.player.speed = address.speed as Speed;
    }
    for (const intervention of address.interventions) {
      if (hasTarget(this.cluster, intervention)) this.#schedule(intervention);
    }
    if (this.#pending.size > 0) this.#storyteller?.limitSteps(address.told ?? Infinity);
  }

  /** Leads to what is shown now, with everything that the user has done. */
  get address(): Address {
    return this.#address;
  }

  /** Whether a story is being told. Afterwards the cluster belongs to the user. */
  get isTelling(): boolean {
    return this.#storyteller?.isTelling ?? false;
  }

  /** Whether an action has stopped the story before its end. */
  get isInterrupted(): boolean {
    return this.#storyteller?.isInterrupted ?? false;
  }

  /** Calls `listener` with each text of the story. */
  onText(listener: (text: string, isLast: boolean) => void): void {
    this.#onText = listener;
  }

  /** Calls `listener` when an action stops the story, before the action takes effect. */
  onInterrupt(listener: () => void): void {
    this.#onInterrupt = listener;
  }

  setSpeed(speed: Speed): void {
    this.player.speed = speed;
    this.#address = { ...this.#address, speed };
  }

  /**
   * Does something to the cluster at its next millisecond, so that the address can repeat it exactly. The user takes
   * over: the story stops, and later actions of the address are dropped.
   */
  async intervene(action: Action): Promise<void> {
    const atMs = Math.ceil(this.cluster.clock.now + SHORTEST_DELAY_MS);
    const intervention = { ...action, atMs };
    if (this.#storyteller) {
      // A step may be due and wait for the viewer. The click must not set it off.
      const told = this.#storyteller.stepsTaken;
      this.#storyteller.limitSteps(told);
      this.#address = { ...this.#address, told };
    }
    this.#cancelAfter(atMs);
    const earlier = this.#address.interventions.filter((other) => other.atMs <= atMs);
    this.#address = { ...this.#address, interventions: [...earlier, intervention] };
    this.#pausesAfterLastAction = false;
    this.#schedule(intervention);
    // Also while the cluster is paused.
    await this.player.advanceTo(atMs);
  }

  #schedule(intervention: Intervention): void {
    const { clock } = this.cluster;
    const cancel = clock.after(intervention.atMs - clock.now, () => this.#apply(intervention));
    this.#pending.set(intervention, cancel);
  }

  #cancelAfter(atMs: number): void {
    for (const [intervention, cancel] of this.#pending) {
      if (intervention.atMs <= atMs) continue;
      cancel();
      this.#pending.delete(intervention);
    }
  }

  #apply(intervention: Intervention): void {
    this.#pending.delete(intervention);
    // The story stops first, so that the page describes the action in place of the story's text.
    if (this.isTelling) {
      this.#storyteller?.interrupt();
      this.#onInterrupt();
    }
    this.player.endReading();
    applyAction(this.cluster, intervention);
    if (this.#pausesAfterLastAction && this.#pending.size === 0) this.player.isPlaying = false;
  }

  /** Pauses the cluster, or puts the pause off until the address has no more actions. */
  #endStory(): void {
    this.#pausesAfterLastAction = this.#pending.size > 0;
    if (this.#pausesAfterLastAction) this.player.waitForReader();
    else this.player.isPlaying = false;
  }
}
