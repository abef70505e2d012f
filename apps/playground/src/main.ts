import "./style/index.css";
import { parseAddress, printAddress } from "./address/address.ts";
import { Session } from "./playback/session.ts";
import type { Speed } from "./playback/speed.ts";
import { DEFAULT_STORY } from "./stories/stories.ts";
import { type Navigation, Page } from "./view/page.ts";

/** A tab in the background gets no frames. The time that it has missed is not made up for. */
const LONGEST_FRAME_MS = 100;

const root = document.querySelector("#playground") as HTMLElement;

const navigation: Navigation = {
  note: (address) => history.replaceState(null, "", printAddress(address)),
  open(address) {
    navigation.note(address);
    shown = show(shown.session.player.speed);
  },
};

/** Shows what the address says, at the speed of the last session unless the address has another one. */
function show(speed?: Speed): { readonly session: Session; readonly page: Page } {
  const address = parseAddress(location.hash || `#story=${DEFAULT_STORY}`);
  const session = new Session({ speed, ...address });
  const page = new Page(session, navigation);
  replacePage(page.element);
  return { session, page };
}

/** Keeps the keyboard's focus where it was, or on the name of the story if there is no such place any more. */
function replacePage(element: HTMLElement): void {
  const focused = root.contains(document.activeElement) ? document.activeElement : undefined;
  root.replaceChildren(element);
  const current = element.querySelector<HTMLElement>("[aria-current]");
  current?.scrollIntoView({ block: "nearest", inline: "center" });
  if (!focused) return;
  const again = focused.id ? document.getElementById(focused.id) : null;
  (again ?? current)?.focus({ preventScroll: true });
}

const nextFrame = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve));

let shown = show();
addEventListener("hashchange", () => {
  shown = show(shown.session.player.speed);
});

for (let lastMs = await nextFrame(); ;) {
  const nowMs = await nextFrame();
  await shown.session.player.play(Math.min(nowMs - lastMs, LONGEST_FRAME_MS));
  shown.page.update();
  lastMs = nowMs;
}
