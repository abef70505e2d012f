import { once, ReadWriteLock, type Redlock, Semaphore, type UsingOptions } from "@redlatch/core";
import { collectGarbageUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { times } from "../../../tools/workloads/loads.ts";
import { Deployment } from "../deployment.ts";

const work = () => {};

/** The code of a call's error, or whether it has run or skipped its work. */
const outcome = (call: Promise<unknown>): Promise<string> =>
  call.then(
    (result) => (Object(result).ran === false ? "skipped" : "ran"),
    (error) => error.code,
  );

const CALLS: Record<string, (redlock: Redlock, options: UsingOptions<false>) => Promise<unknown>> =
  {
    "a lock": (redlock, options) => redlock.using("a", options, work),
    "two resources": (redlock, options) => redlock.using(["a", "b"], options, work),
    "a permit": (redlock, options) => new Semaphore(redlock, "a", 2).using(options, work),
    "two permits": (redlock, options) =>
      new Semaphore(redlock, "a", 2).using({ ...options, weight: 2 }, work),
    "a read lock": (redlock, options) => new ReadWriteLock(redlock, "a").read.using(options, work),
    "a write lock": (redlock, options) =>
      new ReadWriteLock(redlock, "a").write.using(options, work),
    once: (redlock, { waitMs }) => once(redlock, "a", { keepMs: 1_000, waitMs }, work),
  };

function startDeployment() {
  const deployment = new Deployment(1);
  const server = deployment.servers[0]!;
  const recover = () => server.restart({ persistence: "all" });
  return { deployment, clock: deployment.clock, server, recover };
}

describe.each(Object.entries(CALLS))("%s:", (_, call) => {
  // With a short wait, the queue is empty again after each attempt.
  it.each([0, 300, 2_000])(
    "after the first attempt in a hang, all calls with a wait of %i ms report the outage",
    async (waitMs) => {
      const { deployment, server } = startDeployment();
      const redlock = deployment.redlock();
      server.hang();
      await deployment.run(outcome(call(redlock, { waitMs: 0 })));
      const calls = times(40, (index) =>
        deployment.sleep(index * 70).then(() => outcome(call(redlock, { waitMs }))),
      );
      const outcomes = await deployment.run(Promise.all(calls));
      expect(new Set(outcomes)).toEqual(new Set(["QUORUM_UNREACHABLE"]));
    },
  );
});

it("the error of a call that gives up in the queue names its own resources, and the cause of the outage", async () => {
  const { deployment, server } = startDeployment();
  const redlock = deployment.redlock({ waitMs: 0 });
  server.kill();
  await deployment.run(outcome(redlock.using("a", work)));
  const first = outcome(redlock.using("a", work));
  await expect(deployment.run(redlock.using(["a", "b"], work))).rejects.toMatchObject({
    code: "QUORUM_UNREACHABLE",
    resources: ["a", "b"],
    message: expect.stringContaining("ECONNREFUSED"),
  });
  await deployment.run(first);
});

it.each([
  ["the usual pauses", {}],
  ["pauses of 20 s", { retryDelayMs: 2_000, retryJitter: 0 }],
])(
  "a semaphore's tryUsing behind a weighted call does not skip its work in an outage, with %s",
  async (_, options) => {
    const { deployment, clock, server } = startDeployment();
    const semaphore = new Semaphore(deployment.redlock({ ...options, waitMs: 100_000 }), "a", 3);
    server.kill();
    const waiting = [semaphore.using(work), semaphore.using({ weight: 3 }, work)].map(outcome);
    for (let second = 0; second < 60; second++) {
      await clock.advance(1_000);
      expect(await deployment.run(outcome(semaphore.tryUsing(work)))).toBe("QUORUM_UNREACHABLE");
    }
    await deployment.run(Promise.all(waiting));
  },
);

it("a failed try does not shorten how long the outage of a pausing call counts", async () => {
  const { deployment, clock, server } = startDeployment();
  const redlock = deployment.redlock({ retryDelayMs: 20_000, retryJitter: 0, waitMs: 30_000 });
  const semaphore = new Semaphore(redlock, "a", 3);
  server.kill();
  const light = outcome(semaphore.using(work));
  await clock.advance(100);
  await deployment.run(outcome(semaphore.tryUsing(work)));
  const heavy = outcome(semaphore.using({ weight: 2 }, work));
  await clock.advance(10_000);
  expect(await deployment.run(outcome(semaphore.tryUsing(work)))).toBe("QUORUM_UNREACHABLE");
  await deployment.run(Promise.all([light, heavy]));
});

it("a call for two resources reports the outage of one while the call in front of it has no answer", async () => {
  const { deployment, server } = startDeployment();
  const redlock = deployment.redlock();
  server.hang();
  await deployment.run(outcome(redlock.tryUsing("a", work)));
  const unanswered = outcome(redlock.using("b", { waitMs: 2_000 }, work));
  const both = outcome(redlock.using(["a", "b"], { waitMs: 300 }, work));
  expect(await deployment.run(both)).toBe("QUORUM_UNREACHABLE");
  await deployment.run(unanswered);
});

it("a holder in the same process is named in an outage, too", async () => {
  const { deployment, server } = startDeployment();
  const semaphore = new Semaphore(deployment.redlock({ waitMs: 0 }), "a", 2);
  await deployment.run(semaphore.acquire());
  server.kill();
  expect(await deployment.run(outcome(semaphore.using(work)))).toBe("QUORUM_UNREACHABLE");
  expect(await deployment.run(outcome(semaphore.using({ weight: 2 }, work)))).toBe("RESOURCE_HELD");
});

it("an outage of many resources keeps only one attempt in memory, and later none", async () => {
  const { deployment, clock, server, recover } = startDeployment();
  const redlock = deployment.redlock();
  server.kill();
  const refusals = times(20, (index) =>
    redlock.tryUsing(`order:${index}`, work).catch(({ votes }) => new WeakRef(votes[0])),
  );
  const votes = (await deployment.run(Promise.all(refusals))) as WeakRef<object>[];
  // The undos are repeated for a TTL.
  await clock.advance(20_000);
  const countKept = () => votes.filter((vote) => vote.deref()).length;
  await collectGarbageUntil("at most one attempt is kept", () => countKept() <= 1);
  expect(countKept()).toBe(1);
  recover();
  await deployment.run(redlock.tryUsing("another order", work));
  await collectGarbageUntil("no attempt is kept", () => countKept() === 0);
});

describe("after an outage", () => {
  /** The second of two concurrent calls gives up before the first has an answer. */
  async function giveUpBehindFirstAttempt(deployment: Deployment, redlock: Redlock, name = "a") {
    const calls = times(2, () => outcome(redlock.using(name, { waitMs: 0 }, work)));
    return (await deployment.run(Promise.all(calls)))[1];
  }

  async function sufferOutage() {
    const { deployment, server, recover } = startDeployment();
    const redlock = deployment.redlock();
    server.kill();
    await deployment.run(outcome(redlock.tryUsing("a", work)));
    recover();
    return { deployment, redlock };
  }

  it.each(["granted", "denied"])(
    "no call reports an outage after a later attempt was %s",
    async (verdict) => {
      const { deployment, redlock } = await sufferOutage();
      if (verdict === "denied") await deployment.run(deployment.redlock().acquire("a"));
      await deployment.run(redlock.tryUsing("a", work));
      expect(await giveUpBehindFirstAttempt(deployment, redlock)).toBe("RESOURCE_HELD");
    },
  );

  it("no call reports an outage that an attempt has found more than five seconds ago", async () => {
    const { deployment, redlock } = await sufferOutage();
    await deployment.clock.advance(5_001);
    expect(await giveUpBehindFirstAttempt(deployment, redlock)).toBe("RESOURCE_HELD");
  });

  it("no call reports the outage of another resource, which may be on another shard", async () => {
    const { deployment, redlock } = await sufferOutage();
    expect(await giveUpBehindFirstAttempt(deployment, redlock, "b")).toBe("RESOURCE_HELD");
  });

  it("a call for two resources blames the holder if Redis has denied the call in front of it", async () => {
    const { deployment, redlock } = await sufferOutage();
    await deployment.run(deployment.redlock().acquire("b"));
    const denied = outcome(redlock.using("b", { waitMs: 2_000 }, work));
    const both = outcome(redlock.using(["a", "b"], { waitMs: 1_000 }, work));
    expect(await deployment.run(both)).toBe("RESOURCE_HELD");
    await deployment.run(denied);
  });

  it("a weighted call that has failed in an outage does not pass that on while it waits for its turn", async () => {
    const { deployment, clock, server, recover } = startDeployment();
    const semaphore = new Semaphore(deployment.redlock({ waitMs: 100_000 }), "a", 3);
    const other = new Semaphore(deployment.redlock(), "a", 3);
    await deployment.run(other.acquire({ weight: 3, ttlMs: 60_000 }));
    server.kill();
    const waiting = [semaphore.using(work), semaphore.using({ weight: 2 }, work)];
    await clock.advance(10);
    recover();
    await clock.advance(8_000);
    expect(await deployment.run(outcome(semaphore.tryUsing(work)))).toBe("skipped");
    await deployment.run(Promise.all(waiting));
  });

  it("a call for two resources does not report its own old outage after it has waited in the queue", async () => {
    const { deployment, clock, server, recover } = startDeployment();
    const redlock = deployment.redlock({ waitMs: 20_000 });
    await deployment.run(deployment.redlock().acquire("b", { ttlMs: 60_000 }));
    server.kill();
    const both = outcome(redlock.using(["a", "b"], work));
    await clock.advance(10);
    recover();
    // It takes the turn for "b" during the pause of the first call.
    const later = outcome(redlock.using("b", { waitMs: 30_000 }, work));
    expect(await deployment.run(both)).toBe("RESOURCE_HELD");
    await deployment.run(later);
  });
});
