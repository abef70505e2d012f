import type { ShownVote } from "../cluster/ballot.ts";
import { create, setData } from "./dom.ts";

/** How an answer looks and what it means. */
export const ANSWERS: Record<ShownVote | "none", readonly [sign: string, meaning: string]> = {
  granted: ["✓", "yes"],
  gone: ["○", "key gone"],
  denied: ["✗", "no"],
  failed: ["!", "no answer"],
  asked: ["…", "asked"],
  none: ["–", "not asked"],
};

/** Explains the signs on the workers' cards. */
export function createVoteLegend(): HTMLElement {
  const entries = Object.entries(ANSWERS).map(([answer, [sign, meaning]]) => {
    const vote = create("span", { className: "vote", textContent: sign });
    setData(vote, "answer", answer);
    return create("span", {}, vote, meaning);
  });
  return create("p", { className: "legend" }, "Votes:", ...entries);
}
