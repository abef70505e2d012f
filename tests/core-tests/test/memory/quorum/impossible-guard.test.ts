import { Election, once, type Redlock, runScheduled } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { first, only } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const GUARD = { restartGuard: { maxTtlMs: 10_000 } };

/** Has a node give this reply when the guard asks why it abstains. */
function answerWith(setup: TestSetup, index: number, reply: string, times = Infinity): void {
  setup.node(index).fault = only(
    "other",
    first(times, () => Promise.resolve(reply)),
  );
}

const CALLS: Record<string, (redlock: Redlock) => Promise<unknown>> = {
  acquire: (redlock) => redlock.acquire("a", { waitMs: 30_000 }),
  "acquire without waiting": (redlock) => redlock.acquire("a", { waitMs: 0 }),
  "tryAcquire with outageWaitMs": (redlock) => redlock.tryAcquire("a", { outageWaitMs: 30_000 }),
  once: (redlock) => once(redlock, "a", { keepMs: 1_000 }, () => 1),
  runScheduled: (redlock) => runScheduled(redlock, "a", "1", () => {}),
};

describe.each(["unreadable", "evicting", "spread"])("a server that replies %s", (reply) => {
  it.each(Object.entries(CALLS))(
    "concurrent calls of %s throw immediately if the restart guard can never grant",
    async (_, call) => {
      const setup = createSetup(1);
      // The undo of an attempt is repeated for its TTL, which is an hour for a scheduled run.
      setup.quietAfterMs = 3_700_000;
      answerWith(setup, 0, reply);
      const redlock = setup.redlock(GUARD);
      const calls = [1, 2, 3].map(() => setup.watch(call(redlock)));
      await setup.clock.advance(10);
      for (const { error } of calls) {
        expect(error).toMatchObject({
          code: "QUORUM_UNREACHABLE",
          reason: "configuration",
          message: expect.stringMatching(/1 abstained.*waiting would not help.*the restart guard/),
        });
      }
    },
  );
});

it.each([
  ["a replica", "unknown"],
  ["a server that has changed between two commands", `${"f".repeat(40)} 0`],
  ["the marker of another guard", "other 5000:abc"],
])("a call under the restart guard outwaits %s", async (_, reply) => {
  const setup = createSetup(1);
  answerWith(setup, 0, reply, 3);
  await setup.release(await setup.run(setup.redlock(GUARD).acquire("a", { waitMs: 30_000 })));
});

it("a replica under the restart guard counts as an outage", async () => {
  const setup = createSetup(1);
  answerWith(setup, 0, "unknown");
  const error = await setup.failure(setup.redlock(GUARD).tryAcquire("a"));
  expect(error).toMatchObject({ reason: "outage" });
});

it("a call outwaits a quarantine if the restart guard is impossible only on a minority", async () => {
  const setup = createSetup(3);
  answerWith(setup, 0, "evicting");
  const redlock = setup.redlock(GUARD);
  await setup.release(await setup.run(redlock.tryAcquire("a", { outageWaitMs: 30_000 })));
});

it("a candidate whose restart guard can never grant reports that once in each retry period", async () => {
  const setup = createSetup(1);
  answerWith(setup, 0, "evicting");
  const options = { leaseMs: 5_000, renewDeadlineMs: 3_000, retryPeriodMs: 1_000 };
  const election = new Election(setup.redlock(GUARD), "job", options);
  const errors: unknown[] = [];
  election.on("error", ({ error }) => errors.push(error));
  const stop = new AbortController();
  const running = election.run(() => {}, { signal: stop.signal });
  await setup.clock.advance(2_500);
  stop.abort();
  await setup.run(running);
  expect(errors).toMatchObject([1, 2, 3].map(() => ({ reason: "configuration" })));
});

it("the restart guard begins and ends a quarantine if GLIDE puts a colon behind its code", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = (_, execute) =>
    execute().catch((error: Error) => {
      throw new Error(error.message.replace(/^(\w+) /, "$1: "));
    });
  const redlock = setup.redlock(GUARD);
  expect(await setup.failure(redlock.tryAcquire("a"))).toMatchObject({
    reason: "pause",
    votes: [{ quarantinedMs: 10_000 }],
  });
  await setup.clock.advance(10_000);
  await setup.release(await setup.run(redlock.tryAcquire("a")));
});
