import type { Cluster } from "../cluster/cluster.ts";
import type { Storyteller } from "../stories/storyteller.ts";
import { DEFAULT_SPEED, SPEEDS, type Speed } from "./speed.ts";

/** While the viewer reads, time passes this many times slower. */
const READING_SLOWDOWN = 15;

/** How long it takes to read a text, in milliseconds. */
const readingMs = (text: string): number => 800 + 42 * text.length;

/** The longest step, in virtual milliseconds, if nothing happens. */
const LONGEST_STEP_MS = 2_000;

const SHORTEST_MS = 0.001;

/** Lets the time of a cluster pass, continuously at some speed or step by step, and tells a story about it. */
export class Player {
  speed: Speed = DEFAULT_SPEED;
  isPlaying = true;
  readonly #cluster: Cluster;
  readonly #storyteller: Storyteller | undefined;
  readonly #onText: (text: string) => void;
  #happenings = 0;
  /** How long the viewer still reads the last text, in real milliseconds. */
  #readingMs = 0;
  #waitsForReader = false;

  /** @param onText - Called with each text of the story. */
  constructor(
    cluster: Cluster,
    storyteller?: Storyteller,
    onText: (text: string) => void = () => {},
  ) {
    this.#cluster = cluster;
    this.#storyteller = storyteller;
    this.#onText = onText;
    cluster.on(({ kind }) => {
      if (kind !== "extended") this.#happenings++;
    });
  }

  /** Plays what fits into a number of real milliseconds. */
  async play(realMs: number): Promise<void> {
    // What has happened since the last frame may have results that are still to come.
    await this.#cluster.clock.settle();
    let leftMs = realMs;
    // The speed can change with every timer. A shorter rest could be lost in rounding, and the loop would never end.
    while (this.isPlaying && leftMs > SHORTEST_MS) {
      if (this.speed === "fast") this.#readingMs = 0;
      // If the story goes on, the time of the cluster stands still until the viewer has read the last text.
      const usedMs =
        this.#storyteller?.isDue || this.#waitsForReader
          ? Math.min(leftMs, this.#readingMs)
          : await this.#advance(leftMs);
      leftMs -= usedMs;
      this.#readingMs = Math.max(0, this.#readingMs - usedMs);
      if (this.#readingMs === 0) this.#waitsForReader = false;
      if (this.#readingMs === 0 && this.#storyteller?.isDue) {
        this.#tell();
        await this.#cluster.clock.settle();
      }
    }
  }

  /** Keeps the time of the cluster still until the viewer has read the last text. */
  waitForReader(): void {
    this.#waitsForReader = true;
  }

  /** Returns to the chosen speed, because the last text is no longer shown. */
  endReading(): void {
    this.#readingMs = 0;
  }

  /** Advances until something happens, or until a vote arrives that counts. */
  async step(): Promise<void> {
    const { clock } = this.#cluster;
    this.isPlaying = false;
    const before = this.#happenings;
    const votes = this.#countVotes();
    const endMs = clock.now + LONGEST_STEP_MS;
    while (!this.#storyteller?.isDue) {
      if (this.#happenings > before || this.#countVotes() > votes || clock.now >= endMs) return;
      await clock.advanceTo(Math.min(clock.nextTimerAtMs ?? endMs, endMs));
    }
    this.#tell();
  }

  /** Advances to a time at once. A step of the story that is due before is taken then, as when the time is played. */
  async advanceTo(atMs: number): Promise<void> {
    const { clock } = this.#cluster;
    await clock.settle();
    while (clock.now < atMs) {
      if (this.#storyteller?.isDue) this.#tell();
      else if ((clock.nextTimerAtMs ?? Infinity) < atMs) clock.runNext();
      else await clock.advanceTo(atMs);
      await clock.settle();
    }
  }

  /** Lets time pass, and runs one timer at most. Returns the real milliseconds that it took. */
  async #advance(leftMs: number): Promise<number> {
    const { clock } = this.#cluster;
    const slowdown = this.#slowdown();
    const waitMs = Math.max(0, (clock.nextTimerAtMs ?? Infinity) - clock.now);
    if (waitMs * slowdown > leftMs) {
      await clock.advanceTo(clock.now + leftMs / slowdown);
      return leftMs;
    }
    clock.runNext();
    await clock.settle();
    return waitMs * slowdown;
  }

  #tell(): void {
    const text = this.#storyteller?.takeStep() ?? "";
    this.#readingMs = readingMs(text);
    this.#onText(text);
  }

  #slowdown(): number {
    const { usual, voting } = SPEEDS[this.speed];
    if (this.#cluster.isVoting) return voting;
    return this.#readingMs > 0 ? usual * READING_SLOWDOWN : usual;
  }

  /** The votes for workers that may still get the lock. */
  #countVotes(): number {
    let votes = 0;
    for (const ballot of this.#cluster.ballots.values()) {
      if (ballot.isOpen) votes += ballot.count("granted");
    }
    return votes;
  }
}
