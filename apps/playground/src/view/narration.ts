import type { Story } from "../stories/story.ts";
import { create, setData, setText } from "./dom.ts";

const NAMES = new Intl.ListFormat("en-GB");

/** The sentence at the top that says what has just happened. */
export class Narration {
  readonly element: HTMLElement;
  readonly #text = create("p");
  /** The same for screen readers, without what happens all the time. */
  readonly #spoken = create("p", { className: "visually-hidden", role: "status" });
  readonly #next = create("a");
  /** These two are separate live regions, so that the next alert does not replace them. */
  readonly #stopped = create("span", { role: "status" });
  readonly #paused = create("span", { role: "status" });
  readonly #again = create("button", { type: "button", textContent: "Start again", hidden: true });

  constructor(guide: Story["guide"] | undefined, restart: () => void) {
    const notice = create("p", { className: "notice" }, this.#stopped, " ", this.#paused);
    this.element = create(
      "div",
      { className: "narration" },
      this.#text,
      this.#spoken,
      notice,
      this.#again,
      this.#next,
    );
    this.#again.onclick = restart;
    this.#next.hidden = true;
    if (!guide) return;
    // The playground is a folder of the website.
    this.#next.before(create("a", { href: `../${guide.path}` }, `Guide: ${guide.title}`));
  }

  show(text: string, isSpoken: boolean): void {
    setText(this.#text, text);
    if (isSpoken) setText(this.#spoken, text);
  }

  /** Says that the story has stopped before its end, and offers to start it again. */
  interrupt(): void {
    setData(this.element, "interrupted", "");
    setText(this.#stopped, "The story has stopped: a visitor took over.");
    this.#again.hidden = false;
  }

  /** Says how to continue paused workers, which a story that has stopped no longer does. */
  showPaused(workers: readonly string[]): void {
    const subject = `${NAMES.format(workers)} ${workers.length === 1 ? "stays" : "stay"}`;
    setText(this.#paused, workers.length > 0 ? `${subject} paused until you press Continue.` : "");
  }

  /** Marks the end of a story, with a link to the next one. */
  end(next: { readonly title: string; readonly hash: string }): void {
    setData(this.element, "ended", "");
    this.#next.textContent = `Next: ${next.title}`;
    this.#next.href = next.hash;
    this.#next.hidden = false;
  }
}
