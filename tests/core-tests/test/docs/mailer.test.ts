import { fileURLToPath } from "node:url";
import type { Leadership, Redlock } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

/** Another test file writes the same block to the default folder, perhaps at the same time. */
const folder = fileURLToPath(new URL("../../.cache/docs/mailer", import.meta.url));

const deployment = new Deployment(1);

vi.mock("node:timers/promises", () => ({ setTimeout: (ms: number) => deployment.sleep(ms) }));

it("the guide's mailer sends no mail twice if its leader loses Redis during a long batch", async () => {
  const { runMailer } = await runBlock<{
    runMailer(
      redlock: Redlock,
      sendDueMails: (leadership: Leadership) => Promise<void>,
      shutdown: AbortSignal,
    ): Promise<void>;
  }>("docs/guides/leader-election.md", "singleton-worker.ts", folder);
  using _errors = vi.spyOn(console, "error").mockReturnValue();
  const timesSent = Array.from({ length: 60 }, () => 0);
  const terms = new Set<number>();
  async function sendDueMails(leadership: Leadership): Promise<void> {
    const due = [...timesSent.keys()].filter((mail) => timesSent[mail] === 0);
    for (const mail of due) {
      if (leadership.signal.aborted) return;
      terms.add(leadership.term);
      await deployment.sleep(1_000);
      timesSent[mail]!++;
    }
  }
  let isCutOff = false;
  const first = deployment.redlock({}, (node) => ({
    ...node,
    send: (...args) => (isCutOff ? new Promise(() => {}) : node.send(...args)),
  }));
  const shutdown = new AbortController();

  const running = [runMailer(first, sendDueMails, shutdown.signal)];
  await deployment.clock.advance(3_000);
  isCutOff = true;
  running.push(runMailer(deployment.redlock(), sendDueMails, shutdown.signal));
  await deployment.clock.advance(90_000);
  shutdown.abort();
  await deployment.run(Promise.all(running));

  expect(terms.size).toBe(2);
  expect(new Set(timesSent)).toEqual(new Set([1]));
});
