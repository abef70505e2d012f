import type { Address } from "../connection/address.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { runDemo } from "./demo.ts";
import { embeddedNodes } from "./nodes/embedded-nodes.ts";
import { realNodes } from "./nodes/real-nodes.ts";
import { createPlan } from "./plan.ts";
import { proofHolds, proofText } from "./proof.ts";
import { createView } from "./view/create-view.ts";

export interface DemoOptions {
  readonly nodes?: readonly Address[];
  readonly workers: number;
  readonly seconds: number;
}

/** Runs the demo, prints its result, and returns the exit code. */
export async function showDemo(
  options: DemoOptions,
  { stdout, interrupted }: Terminal,
): Promise<number> {
  const plan = createPlan(options);
  const nodes = options.nodes ? realNodes(options.nodes) : embeddedNodes();
  const view = createView(stdout, plan, nodes);
  try {
    const proof = await runDemo(plan, nodes, view, interrupted);
    view.close();
    stdout.write(proofText(proof, view.colors));
    return proofHolds(proof) ? 0 : 1;
  } finally {
    view.close();
    nodes.close();
  }
}
