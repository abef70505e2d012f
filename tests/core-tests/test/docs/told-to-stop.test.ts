import type { Redlock } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

type Ask = (signal: AbortSignal) => Promise<string>;

const { summarize } = await runBlock<{ summarize(redlock: Redlock, ask: Ask): Promise<string> }>(
  "docs/reference/limits.md",
  "summary.ts",
);

const endsQuietly: Ask = (signal) =>
  new Promise((resolve) => signal.addEventListener("abort", () => resolve("half")));

const throwsOwnError: Ask = (signal) =>
  endsQuietly(signal).then(() => Promise.reject(new Error("canceled")));

describe.each(["LEASE_LOST", "HOLD_LIMIT", "CLOSED"])("if the signal aborts with %s", (code) => {
  function stop(call: (redlock: Redlock) => Promise<string>): Promise<string> {
    const deployment = new Deployment(1);
    const redlock = deployment.redlock({ maxHoldMs: 30_000 });
    deployment.clock.after(1_000, () => {
      if (code === "LEASE_LOST") deployment.servers[0]!.flush();
      if (code === "CLOSED") redlock.close();
    });
    return deployment.run(call(redlock));
  }

  it.each([
    ["ends quietly", endsQuietly],
    ["throws its own error", throwsOwnError],
  ])("the reference's example throws that reason for a call that %s", async (_, ask) => {
    await expect(stop((redlock) => summarize(redlock, ask))).rejects.toMatchObject({ code });
  });

  it("`using` passes on an error, and turns a partial result into that reason", async () => {
    const run = (ask: Ask) => stop((redlock) => redlock.using("a", ({ signal }) => ask(signal)));
    await expect(run(throwsOwnError)).rejects.toThrow("canceled");
    await expect(run(endsQuietly)).rejects.toMatchObject({ code, value: "half" });
  });
});
