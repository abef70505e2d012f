import type { Redlock } from "@redlatch/core";
import { reasonText } from "../errors/reason.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Writes which servers fail, and when they answer again. */
export function reportFailures(redlock: Redlock, terminal: Terminal): void {
  redlock.on("nodeFailed", ({ node, cause }) =>
    say(terminal, `${node} fails: ${reasonText(cause)}`),
  );
  redlock.on("nodeRecovered", ({ node }) => say(terminal, `${node} answers again`));
}
