import {
  Election,
  forget,
  once,
  type QuorumUnreachableError,
  ReadWriteLock,
  type Redlock,
  Semaphore,
} from "@redlatch/core";
import { markPaused, type SendOptions } from "@redlatch/core/internal";
import { collectGarbageUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { times } from "../../../tools/workloads/loads.ts";
import { Deployment } from "../deployment.ts";
import { heard } from "../test-setup.ts";

type Fault = "outage" | "hang" | "pause" | "full";
type Call = (redlock: Redlock, waitMs: number, work: () => unknown) => Promise<unknown>;

const lock: Call = (redlock, waitMs, work) => redlock.using("a", { waitMs }, work);
const write: Call = (redlock, waitMs, work) =>
  new ReadWriteLock(redlock, "a").write.using({ waitMs }, work);
const runOnce: Call = (redlock, waitMs, work) => once(redlock, "a", { keepMs: 10, waitMs }, work);

/** A call, and one that keeps it out if that is of another kind. */
const KINDS: Record<string, { call: Call; hold?: Call }> = {
  "a lock": { call: lock },
  "two resources": {
    call: (redlock, waitMs, work) => redlock.using(["a", "b"], { waitMs }, work),
    hold: lock,
  },
  "a permit": {
    call: (redlock, waitMs, work) => new Semaphore(redlock, "a", 1).using({ waitMs }, work),
  },
  "two permits": {
    call: (redlock, waitMs, work) =>
      new Semaphore(redlock, "a", 3).using({ waitMs, weight: 2 }, work),
  },
  "a read lock": {
    call: (redlock, waitMs, work) => new ReadWriteLock(redlock, "a").read.using({ waitMs }, work),
    hold: write,
  },
  "a write lock": { call: write },
  once: { call: runOnce },
  forget: { call: (redlock, waitMs) => forget(redlock, "a", { waitMs }), hold: runOnce },
};

/** A process whose commands fail during the given times, which count from now. Other processes notice nothing. */
function startProcess(
  deployment: Deployment,
  faults: readonly (readonly [Fault, fromMs: number, untilMs: number])[],
  isAffected = (_node: string, _key: string): boolean => true,
): Redlock {
  const { clock } = deployment;
  const startMs = clock.now;
  return deployment.redlock({}, (node) => ({
    ...node,
    async send(command, options: SendOptions) {
      const nowMs = clock.now - startMs;
      const [fault, fromMs = 0, untilMs = 0] =
        faults.find(([, from, until]) => from <= nowMs && nowMs < until) ?? [];
      if (!isAffected(node.name, options.key)) return node.send(command, options);
      if (fault === "outage") throw new Error("connect ECONNREFUSED");
      if (fault === "full") throw new Error("OOM command not allowed");
      if (fault === "hang") return new Promise(() => {});
      if (fault === "pause" && options.serverCheck)
        throw markPaused(new Error("paused"), untilMs - nowMs, startMs + fromMs);
      return node.send(command, options);
    },
  }));
}

/** Lets another process hold the lock for a minute. */
async function holdElsewhere(deployment: Deployment, hold: Call = lock): Promise<void> {
  hold(deployment.redlock(), 100, () => deployment.sleep(60_000)).catch(() => {});
  await deployment.clock.advance(50);
}

const outcome = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => "ran",
    (error) => error.reason ?? error.code,
  );

const noWork = () => {};

describe.each(Object.entries(KINDS))("%s:", (kind, { call, hold = call }) => {
  // `forget` runs no work, so it does not pause.
  const faults: Fault[] = kind === "forget" ? ["outage", "hang"] : ["outage", "hang", "pause"];

  it.each(faults)(
    "calls that lose most of their wait to the fault %s and then meet a holder report that, and later ones do not",
    async (fault) => {
      const reason = fault === "pause" ? "pause" : "outage";
      const deployment = new Deployment(1);
      await holdElsewhere(deployment, hold);
      const redlock = startProcess(deployment, [[fault, 0, 12_000]]);
      const refused = heard(redlock, "refused");
      const startAt = (ms: number) =>
        deployment.sleep(ms).then(() => outcome(call(redlock, 18_000, noWork)));
      const calls = [0, 0, 0, 2_000, 9_000, 16_000].map(startAt);
      const expected = [...times(4, () => reason), "RESOURCE_HELD", "RESOURCE_HELD"];
      expect(await deployment.run(Promise.all(calls))).toEqual(expected);
      expect(refused.map((event) => event.reason ?? event.code)).toEqual(expected);
    },
  );

  it("calls that wait behind a holder while a minority is down blame the holder", async () => {
    const deployment = new Deployment(3);
    await holdElsewhere(deployment, hold);
    const redlock = startProcess(deployment, [["outage", 0, 60_000]], (node) => node === "s0");
    const calls = times(3, () => outcome(call(redlock, 5_000, noWork)));
    expect(await deployment.run(Promise.all(calls))).toEqual(times(3, () => "RESOURCE_HELD"));
  });
});

it.each(["a lock", "a permit", "a write lock", "once"])(
  "with %s, calls that time out behind the first one of their process report the pause that has held up all of them",
  async (kind) => {
    const deployment = new Deployment(1);
    const redlock = startProcess(deployment, [["pause", 0, 10_000]]);
    const work = () => deployment.sleep(5_000);
    const calls = times(3, () => outcome(KINDS[kind]!.call(redlock, 11_000, work)));
    expect(await deployment.run(Promise.all(calls))).toEqual(["ran", "pause", "pause"]);
  },
);

it.each([
  ["just under half", [["pause", 0, 4_900]], "RESOURCE_HELD"],
  ["just over half", [["pause", 0, 5_100]], "pause"],
  [
    "two pauses that add up",
    [
      ["pause", 0, 3_500],
      ["pause", 5_000, 9_000],
    ],
    "pause",
  ],
  [
    "a long outage and a short pause",
    [
      ["outage", 0, 4_000],
      ["pause", 4_000, 7_000],
    ],
    "outage",
  ],
  [
    "a short outage and a long pause",
    [
      ["outage", 0, 1_000],
      ["pause", 1_000, 7_000],
    ],
    "pause",
  ],
  ["a full server", [["full", 0, 7_000]], "RESOURCE_HELD"],
] as const)("the error after %s names what has taken most of the wait", async (_, faults, end) => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const redlock = startProcess(deployment, faults);
  const calls = times(2, () => outcome(lock(redlock, 10_000, noWork)));
  expect(await deployment.run(Promise.all(calls))).toEqual([end, end]);
});

it("the error says how the time was spent, has the votes of the outage, and keeps the holder as a cause", async () => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const redlock = startProcess(deployment, [["outage", 0, 7_000]]);
  const call = lock(redlock, 10_000, noWork).catch((error) => error);
  const error = (await deployment.run(call)) as QuorumUnreachableError;
  expect(error.message).toMatch(
    /^no quorum for "a": .*waited 1000\d ms \(waitMs\), [78]\d{3} ms of that in an outage.*ECONNREFUSED/,
  );
  expect(error).toMatchObject({
    votes: [{ outcome: "failed" }],
    cause: { cause: { code: "RESOURCE_HELD" } },
  });
});

it("the error after a pause does not ask the caller to wait for its end", async () => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const redlock = startProcess(deployment, [["pause", 0, 7_000]]);
  await expect(deployment.run(lock(redlock, 10_000, noWork))).rejects.toMatchObject({
    reason: "pause",
    votes: [],
    message: expect.stringMatching(/in a pause, and then found the lock taken$/),
  });
});

it("the outage of another shard does not count", async () => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const redlock = startProcess(deployment, [["outage", 0, 60_000]], (_, key) => key === "lock:b");
  const calls = ["a", "b"].map((name) => outcome(redlock.using(name, noWork)));
  expect(await deployment.run(Promise.all(calls))).toEqual(["RESOURCE_HELD", "outage"]);
});

it("a try that has waited out an outage and meets a holder still skips its work", async () => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const redlock = startProcess(deployment, [["outage", 0, 7_000]]);
  const waiting = outcome(lock(redlock, 10_000, noWork));
  const trying = redlock.tryUsing("a", { outageWaitMs: 20_000 }, noWork);
  expect(await deployment.run(Promise.all([waiting, trying]))).toMatchObject([
    "outage",
    { ran: false },
  ]);
});

it("a candidate that finds a leader after an outage reports no error", async () => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const redlock = startProcess(deployment, [["outage", 0, 8_000]]);
  const refused = heard(redlock, "refused");
  const election = new Election(redlock, "a", { leaseMs: 3_000 });
  const errors: unknown[] = [];
  election.on("error", (error) => errors.push(error));
  const shutdown = new AbortController();
  const running = election.run(noWork, { signal: shutdown.signal });
  await deployment.clock.advance(20_000);
  expect([errors, refused]).toEqual([[], []]);
  shutdown.abort();
  await deployment.run(running);
});

it("a signal whose reason is the refusal of another call keeps that reason as it is", async () => {
  const deployment = new Deployment(1);
  await holdElsewhere(deployment);
  const reason = await deployment.run(
    lock(deployment.redlock(), 0, noWork).catch((error) => error),
  );
  const { message } = reason as Error;
  const redlock = startProcess(deployment, [["outage", 0, 7_000]]);
  const controller = new AbortController();
  deployment.clock.after(5_000, () => controller.abort(reason));
  const call = redlock.using("a", { signal: controller.signal }, noWork);
  await expect(deployment.run(call)).rejects.toBe(reason);
  expect(reason).toMatchObject({ message });
});

it.each(["a lock", "once"])(
  "with %s, nothing of an outage stays in memory when its calls have ended",
  async (kind) => {
    const deployment = new Deployment(1);
    const redlock = startProcess(deployment, [
      ["outage", 0, 1_000],
      ["outage", 60_000, 120_000],
    ]);
    let cause: WeakRef<object> | undefined;
    const stopListening = redlock.on("attempt", ({ votes: [vote] }) => {
      if (vote?.outcome === "failed") cause = new WeakRef(vote.cause);
    });
    await deployment.run(KINDS[kind]!.call(redlock, 10_000, noWork));
    await deployment.clock.advance(60_000);
    stopListening();
    // The Redlock keeps its latest failure, whatever the resource.
    await deployment.run(outcome(redlock.tryUsing("b", noWork)));
    await collectGarbageUntil("the attempt is freed", () => cause?.deref() === undefined);
    expect(cause).toBeDefined();
    expect(cause?.deref()).toBeUndefined();
    await deployment.run(redlock.close());
  },
);
