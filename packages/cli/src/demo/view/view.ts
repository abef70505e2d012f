import type { Observation } from "../observer.ts";
import type { RaceSnapshot, Turn } from "../race.ts";
import type { Colors } from "./colors.ts";

/** What a view shows at one moment. */
export interface Scene {
  readonly title: string;
  /** The approximate duration of the whole demo. */
  readonly totalMs: number;
  readonly elapsedMs: number;
  readonly race: RaceSnapshot;
  /** Undefined in the race without the lock. */
  readonly observation?: Observation;
}

/** Shows a demo while it runs. */
export interface View {
  readonly colors: Colors;
  /** Prints an event. */
  tell(elapsedMs: number, text: string): void;
  /** Reports that a worker has updated the counter. */
  turn(elapsedMs: number, turn: Turn): void;
  /** Shows the current state. */
  show(scene: Scene): void;
  /** Restores the terminal. May be called twice. */
  close(): void;
}
