import { CounterElection, Election, type ElectionOptions } from "@redlatch/core";
import { describe, expect, it, onTestFinished } from "vitest";
import { Deployment } from "../deployment.ts";

type Options = Pick<ElectionOptions, "stallMs" | "healthCheck">;

const STALLED = "leadership.progress() was not called within stallMs (60000 ms)";
const FAILED = "healthCheck has returned false or thrown";
const SILENT = "healthCheck has not answered in time";

describe.each([
  ["Election", 'the lease on "job" was not renewed within renewDeadlineMs (10000 ms)'],
  ["CounterElection", 'the lease on "job" was not renewed within its term (20000 ms)'],
])("%s", (kind, expired) => {
  /** Resolves when the candidate leads. Its work never reports progress. */
  async function lead(deployment: Deployment, options: Options) {
    const { clock, servers } = deployment;
    const election =
      kind === "Election"
        ? new Election(deployment.redlock(), "job", options)
        : new CounterElection(servers[0]!, "job", { ...options, clock });
    const shutdown = new AbortController();
    onTestFinished(() => shutdown.abort());
    election.run(
      ({ signal }) =>
        new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve())),
      { signal: shutdown.signal },
    );
    const waitForTerm = () =>
      deployment.run(new Promise((resolve) => election.on("elected", resolve)));
    const waitForLoss = () =>
      deployment.run(
        new Promise<string>((resolve) =>
          election.on("deposed", ({ reason }) => resolve((reason as Error).message)),
        ),
      );
    await waitForTerm();
    return { waitForTerm, waitForLoss };
  }

  it.each<[string, Options, string]>([
    ["work stalls", { stallMs: 60_000, healthCheck: () => true }, STALLED],
    ["check returns false", { stallMs: 60_000, healthCheck: () => false }, FAILED],
    ["check throws", { healthCheck: () => Promise.reject(new Error("secret")) }, FAILED],
    ["check hangs", { healthCheck: () => new Promise(() => {}) }, SILENT],
  ])("a leader whose %s is told which option has ended its term", async (_, options, cause) => {
    const { waitForLoss } = await lead(new Deployment(1), options);
    expect(await waitForLoss()).toBe(`${expired}, because ${cause}`);
  });

  it("a leader that loses Redis does not blame a check that is slow, or has failed earlier", async () => {
    const deployment = new Deployment(1);
    let checks = 0;
    const healthCheck = () => deployment.sleep(3_000).then(() => ++checks > 1);
    const { waitForLoss } = await lead(deployment, { healthCheck });
    await deployment.clock.advance(30_000);
    deployment.servers[0]!.kill();
    expect(await waitForLoss()).toContain(`${expired}; no quorum`);
  });

  it("a leader that loses Redis does not blame the stall of its previous term", async () => {
    const deployment = new Deployment(1);
    const { waitForTerm, waitForLoss } = await lead(deployment, { stallMs: 60_000 });
    expect(await waitForLoss()).toContain(STALLED);
    await waitForTerm();
    deployment.servers[0]!.kill();
    expect(await waitForLoss()).toContain(`${expired}; no quorum`);
  });
});
