import { createLogUpdate } from "log-update";
import type { Output } from "../../terminal/terminal.ts";
import type { Colors } from "./colors.ts";
import { frameText } from "./frame.ts";
import { secondsText } from "./text.ts";
import type { Scene, View } from "./view.ts";

/** Redraws a table at the bottom of the terminal, and prints events above it. */
export class LiveView implements View {
  readonly colors: Colors;
  readonly #draw: ReturnType<typeof createLogUpdate>;
  #frame: string | undefined;
  #closed = false;

  constructor(stdout: Output, colors: Colors) {
    this.colors = colors;
    this.#draw = createLogUpdate(stdout);
  }

  tell(elapsedMs: number, text: string): void {
    this.#draw.persist(`${this.colors.dim(secondsText(elapsedMs))}  ${text}\n`);
    if (this.#frame !== undefined) this.#draw(this.#frame);
  }

  /** The table already shows it. */
  turn(): void {}

  show(scene: Scene): void {
    this.#frame = frameText(scene, this.colors);
    this.#draw(this.#frame);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#draw.clear();
    // Shows the cursor again.
    this.#draw.done();
  }
}
