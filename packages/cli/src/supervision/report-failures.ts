import type { Redlock } from "@redlatch/core";
import { errorFields } from "@redlatch/core/internal";
import { reasonText } from "../errors/reason.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Writes which servers fail, and when they answer again. */
export function reportFailures(redlock: Redlock, terminal: Terminal): void {
  /** The servers whose last reported failure is not a quarantine. */
  const down = new Set<string>();
  const report = ({ node, cause }: { readonly node: string; readonly cause: Error }): void => {
    if (errorFields(cause).quarantinedMs === undefined) down.add(node);
    else down.delete(node);
    say(terminal, `${node} fails: ${reasonText(cause)}`);
  };
  redlock.on("nodeFailed", report);
  // A server that returns from an outage into the quarantine of a restart guard causes no second `nodeFailed`.
  redlock.on("attempt", ({ votes }) => {
    for (const vote of votes) {
      if (vote.outcome === "failed" && vote.quarantinedMs && down.has(vote.node)) report(vote);
    }
  });
  redlock.on("nodeRecovered", ({ node }) => {
    down.delete(node);
    say(terminal, `${node} answers again`);
  });
}
