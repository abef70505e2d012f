import { type Lease, once } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

const OPTIONS = { keepMs: 60_000, ttlMs: 1_000, autoExtend: false };

/** Ways in which work looks at its lease. */
const LOOKS = {
  signal: (lease: Lease) => lease.signal.aborted,
  isHeld: (lease: Lease) => lease.isHeld(),
  remainingMs: (lease: Lease) => lease.remainingMs(),
  deadline: (lease: Lease) => lease.deadline,
  assertHeld: (lease: Lease) => lease.assertHeld(),
  extend: (lease: Lease) => lease.extend(),
  logging: (lease: Lease) => JSON.stringify(lease),
};

type Look = keyof typeof LOOKS;
type Interruption = "a hang-up" | "close" | "its expiry" | "the loss of its keys";

/** Runs work that looks at its lease and is interrupted, and then a retry in another process. */
async function runAndRetry(look: Look, when: "before" | "after", interruption: Interruption) {
  const deployment = new Deployment(3);
  const redlock = deployment.redlock();
  const request = new AbortController();
  const interrupt = async (lease: Lease): Promise<void> => {
    if (interruption === "a hang-up") request.abort();
    if (interruption === "close") redlock.close();
    if (interruption === "its expiry") await deployment.sleep(1_100);
    if (interruption === "the loss of its keys") {
      await deployment.redlock().forceRelease(lease.resources[0]!);
      await deployment.sleep(400);
    }
  };
  const work = async (lease: Lease): Promise<string> => {
    if (when === "after") await interrupt(lease);
    try {
      await LOOKS[look](lease);
    } catch {
      // Work that catches this may return half of its result.
    }
    if (when === "before") await interrupt(lease);
    return "first";
  };
  const autoExtend = interruption === "the loss of its keys";
  const running = once(redlock, "a", { ...OPTIONS, autoExtend, signal: request.signal }, work);
  const first = await deployment.run(running).catch((error) => error);
  const retry = await deployment.run(once(deployment.redlock(), "a", OPTIONS, () => "second"));
  return { first, retry };
}

const KEPT = { first: { value: "first", ran: true }, retry: { value: "first", ran: false } };
const DISCARDED = {
  first: { code: "RESULT_NOT_STORED", value: "first" },
  retry: { value: "second", ran: true },
};

const CHECKS: readonly Look[] = ["isHeld", "remainingMs", "deadline", "assertHeld", "extend"];
const ABORTS: readonly Interruption[] = ["a hang-up", "close"];
const LOSSES: readonly Interruption[] = ["its expiry", "the loss of its keys"];

describe.each([...ABORTS, ...LOSSES])("with %s", (interruption) => {
  it.each(CHECKS)("once keeps the value if %s has found the lease held before", async (look) => {
    expect(await runAndRetry(look, "before", interruption)).toMatchObject(KEPT);
  });

  describe.each(["before", "after"] as const)("and a look %s", (when) => {
    it("once discards the value of work that has read its signal", async () => {
      expect(await runAndRetry("signal", when, interruption)).toMatchObject(DISCARDED);
    });

    it("once keeps the value of work that only logs its lease", async () => {
      expect(await runAndRetry("logging", when, interruption)).toMatchObject(KEPT);
    });
  });
});

describe.each(ABORTS)("after %s", (interruption) => {
  it.each(CHECKS)("once keeps the value if %s finds the lease still held", async (look) => {
    expect(await runAndRetry(look, "after", interruption)).toMatchObject(KEPT);
  });
});

it.each(CHECKS)(
  "once discards the value if %s has shown that the lease has expired",
  async (look) => {
    const outcome = await runAndRetry(look, "after", "its expiry");
    expect(outcome).toMatchObject(DISCARDED);
    expect(outcome.first.cause).toMatchObject({ code: "LEASE_LOST" });
  },
);

it.each(CHECKS.filter((look) => look !== "deadline"))(
  "once discards the value if %s has shown that the keys are gone",
  async (look) => {
    expect(await runAndRetry(look, "after", "the loss of its keys")).toMatchObject(DISCARDED);
  },
);

it("once keeps the value if the work has only seen a deadline that lies ahead", async () => {
  expect(await runAndRetry("deadline", "after", "the loss of its keys")).toMatchObject(KEPT);
});
