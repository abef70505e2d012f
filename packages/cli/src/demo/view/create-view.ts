import type { Output } from "../../terminal/terminal.ts";
import type { NodeSet } from "../nodes/node-set.ts";
import type { DemoPlan } from "../plan.ts";
import { createColors, wantsColors } from "./colors.ts";
import { LiveView } from "./live-view.ts";
import { PlainView } from "./plain-view.ts";
import type { View } from "./view.ts";

/**
 * Creates a table that is redrawn in place. If the output is no terminal, or the table does not fit, creates a view
 * that prints one line for each event.
 */
export function createView(stdout: Output, plan: DemoPlan, nodes: NodeSet): View {
  if (!stdout.isTTY) return new PlainView(stdout, createColors(false));
  const colors = createColors(wantsColors(process.env, process.platform));
  const longestName = Math.max(...nodes.nodes.map(({ name }) => name.length));
  // If the table would be wrapped or cut, plain lines are better.
  const fits =
    (stdout.columns ?? 0) >= longestName + 48 &&
    (stdout.rows ?? 0) >= nodes.nodes.length + plan.workers + 11;
  const canRedraw = process.env["TERM"] !== "dumb" && fits;
  return canRedraw ? new LiveView(stdout, colors) : new PlainView(stdout, colors);
}
