import type { Cluster } from "../cluster/cluster.ts";
import type { Happening } from "../cluster/happening.ts";
import type { Step, Story } from "./story.ts";

/** Plays a story on a cluster. Somebody else decides when the viewer is ready for the next step. */
export class Storyteller {
  readonly #story: Story;
  readonly #cluster: Cluster;
  readonly #all: Happening[] = [];
  #happenings: Happening[] = [];
  #stepsTaken = 0;
  #mostSteps = Infinity;
  #isInterrupted = false;

  constructor(story: Story, cluster: Cluster) {
    this.#story = story;
    this.#cluster = cluster;
    cluster.on((happening) => {
      if (!this.isTelling) return;
      this.#all.push(happening);
      this.#happenings.push(happening);
    });
  }

  get isTelling(): boolean {
    return this.#next !== undefined;
  }

  /** Whether the story was stopped before its end. */
  get isInterrupted(): boolean {
    return this.#isInterrupted;
  }

  get stepsTaken(): number {
    return this.#stepsTaken;
  }

  /** Whether the condition of the next step is true. */
  get isDue(): boolean {
    if (this.#stepsTaken >= this.#mostSteps) return false;
    const scene = { cluster: this.#cluster, happenings: this.#happenings, all: this.#all };
    return this.#next?.when(scene) ?? false;
  }

  /** Takes the next step, and returns its text. */
  takeStep(): string {
    const step = this.#next;
    if (!step) throw new Error(`the story ${this.#story.id} has ended`);
    this.#stepsTaken++;
    this.#happenings = [];
    step.act?.(this.#cluster);
    return step.text;
  }

  /** Takes no more than this many steps in all, even if another one is due. */
  limitSteps(count: number): void {
    this.#mostSteps = count;
  }

  /** Stops the story before its end. Its faults so far stay, and it causes no more. */
  interrupt(): void {
    this.#isInterrupted = true;
  }

  get #next(): Step | undefined {
    return this.#isInterrupted ? undefined : this.#story.steps[this.#stepsTaken];
  }
}
