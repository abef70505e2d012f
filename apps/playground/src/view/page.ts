import type { Address } from "../address/address.ts";
import type { Action } from "../address/interventions.ts";
import type { Session } from "../playback/session.ts";
import { STORIES } from "../stories/stories.ts";
import { Controls } from "./controls.ts";
import { describeHappening } from "./describe-happening.ts";
import { create } from "./dom.ts";
import { Log } from "./log.ts";
import { Narration } from "./narration.ts";
import { createSettingsForm } from "./settings-form.ts";
import { Stage } from "./stage.ts";
import { createStoryList } from "./story-list.ts";

/** What the page asks for when the user changes something. */
export interface Navigation {
  /** Puts the session's address into the address bar. */
  note(address: Address): void;
  /** Starts anew with another address. */
  open(address: Address): void;
}

const INVITATION = "The workers compete for one lock. Break a node, and see what happens.";

/** Everything that a session shows. */
export class Page {
  readonly element: HTMLElement;
  readonly #session: Session;
  readonly #stage: Stage;
  readonly #controls: Controls;
  readonly #narration: Narration;
  readonly #log = new Log();

  constructor(session: Session, navigation: Navigation) {
    this.#session = session;
    const { cluster, player, story } = session;
    const restart = (): void => navigation.open({ ...session.address, interventions: [] });
    this.#narration = new Narration(story?.guide, restart);
    const intervene = async (action: Action): Promise<void> => {
      await session.intervene(action);
      navigation.note(session.address);
    };
    this.#stage = new Stage(cluster, {
      breakNode: (node, fault) => void intervene({ node, fault }),
      breakWorker: (worker, fault) => void intervene({ worker, fault }),
    });
    this.#controls = new Controls(player, {
      changeSpeed: (speed) => {
        session.setSpeed(speed);
        navigation.note(session.address);
      },
      restart,
    });
    const settings = createSettingsForm(cluster.conditions, (changed) => {
      const { speed } = session.address;
      navigation.open({ settings: changed, interventions: [], speed });
    });
    this.element = create(
      "div",
      { className: "page" },
      createStoryList(STORIES, story?.id),
      create("div", { className: "telling" }, this.#narration.element, this.#controls.element),
      this.#stage.element,
      create("div", { className: "details" }, this.#log.element, settings),
    );
    this.#listen();
  }

  /** Shows the present state. */
  update(): void {
    const { cluster, isInterrupted } = this.#session;
    this.#stage.update();
    this.#controls.update(cluster.clock.now);
    if (!isInterrupted) return;
    const paused = cluster.workers.filter(({ process }) => process.isPaused);
    this.#narration.showPaused(paused.map(({ name }) => name));
  }

  #listen(): void {
    const { cluster, story } = this.#session;
    if (!story) this.#narration.show(INVITATION, true);
    cluster.on((happening) => {
      const sentence = describeHappening(happening, cluster);
      if (!sentence) return;
      this.#log.add(cluster.clock.now, sentence.text);
      // A story has its own words.
      if (!this.#session.isTelling)
        this.#narration.show(sentence.text, sentence.weight === "alert");
    });
    this.#session.onText((text, isLast) => {
      this.#narration.show(text, true);
      if (isLast) this.#narration.end(nextAfter(story?.id));
    });
    this.#session.onInterrupt(() => {
      // An action that changes nothing has no sentence to replace the story's text.
      this.#narration.show(INVITATION, true);
      this.#narration.interrupt();
    });
  }
}

function nextAfter(id: string | undefined): { readonly title: string; readonly hash: string } {
  const next = STORIES[STORIES.findIndex((story) => story.id === id) + 1];
  return next
    ? { title: next.title, hash: `#story=${next.id}` }
    : { title: "Your own cluster", hash: "#nodes=5" };
}
