import { forget, once, ReadWriteLock, type Redlock, Semaphore } from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

type Call = (redlock: Redlock, waitMs: number, work: () => unknown) => Promise<unknown>;

const write: Call = (redlock, waitMs, work) =>
  new ReadWriteLock(redlock, "a").write.using({ waitMs }, work);
const runOnce: Call = (redlock, waitMs, work) => once(redlock, "a", { keepMs: 10, waitMs }, work);

/** A call, and one that keeps it out if that is of another kind. */
const KINDS: Record<string, { call: Call; hold?: Call }> = {
  "a lock": { call: (redlock, waitMs, work) => redlock.using("a", { waitMs }, work) },
  "a permit": {
    call: (redlock, waitMs, work) => new Semaphore(redlock, "a", 1).using({ waitMs }, work),
  },
  "a read lock": {
    call: (redlock, waitMs, work) => new ReadWriteLock(redlock, "a").read.using({ waitMs }, work),
    hold: write,
  },
  "a write lock": { call: write },
  once: { call: runOnce },
  forget: { call: (redlock, waitMs) => forget(redlock, "a", { waitMs }), hold: runOnce },
};

const failure = (deployment: Deployment, call: Promise<unknown>): Promise<Error> =>
  deployment.run(
    call.then(
      () => new Error("no error"),
      (error) => error,
    ),
  );

describe.each(["this", "another"])("with a holder in %s process,", (where) => {
  async function start(hold: (holder: Redlock, work: () => unknown) => Promise<unknown>) {
    const deployment = new Deployment(3);
    const redlock = deployment.redlock();
    const holder = where === "this" ? redlock : deployment.redlock();
    hold(holder, () => deployment.sleep(5_000)).catch(() => {});
    await deployment.clock.advance(50);
    return { deployment, redlock };
  }

  it.each(Object.entries(KINDS))(
    "the timeout of %s says once how long the call has waited, and names waitMs",
    async (_, { call, hold = call }) => {
      const { deployment, redlock } = await start((holder, work) => hold(holder, 100, work));
      const calls = [0, 1, 2].map(() => call(redlock, 300, () => {}).catch((error) => error));
      for (const { message, stack } of (await deployment.run(Promise.all(calls))) as Error[]) {
        expect(message).toMatch(/^[^.]*(\.md\))?\. The call gave up after 30\d ms \(waitMs\)$/);
        expect(stack).toContain(message);
      }
    },
  );

  it.each(Object.entries(KINDS))(
    "the error of %s that does not wait reports no timeout",
    async (_, { call, hold = call }) => {
      const { deployment, redlock } = await start((holder, work) => hold(holder, 100, work));
      const error = await failure(
        deployment,
        call(redlock, 0, () => {}),
      );
      expect(error).toMatchObject({ code: "RESOURCE_HELD" });
      expect(error.message).not.toContain("waitMs");
    },
  );

  it.each([
    ["a", 0],
    ["b", 0],
    ["b", 300],
    ["c", 300],
  ])("of several resources, the error names %s after a wait of %i ms", async (held, waitMs) => {
    const { deployment, redlock } = await start((holder, work) => holder.using([held, "z"], work));
    const calls = [0, 1].map(() => redlock.acquire(["c", "a", "b"], { waitMs }).catch((e) => e));
    const [first, second] = await deployment.run(Promise.all(calls));
    // Without a wait, the second call knows only that the first one is in its way.
    for (const error of waitMs > 0 ? [first, second] : [first]) {
      expect(error.message).toMatch(new RegExp(`^"${held}" is held `));
      expect(error.resources).toEqual(["a", "b", "c"]);
    }
  });
});

it("a call behind another one that has no answer yet does not claim to know which resource is held", async () => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock({ waitMs: 0 });
  const first = redlock.using(["a", "b"], () => {});
  const { message } = await failure(deployment, redlock.acquire(["a", "b"]));
  expect(message).toMatch(/^one of "a", "b" is held/);
  await deployment.run(first);
});

it("a call that times out in the local queue names the resource that the call before it has found held", async () => {
  const deployment = new Deployment(1);
  await deployment.run(deployment.redlock().acquire("b"));
  const redlock = deployment.redlock();
  redlock.acquire(["a", "b"]).catch(() => {});
  const { message } = await failure(deployment, redlock.acquire(["a", "b"], { waitMs: 300 }));
  expect(message).toMatch(/^"b" is held /);
});

it("a nested call that times out behind its sibling names the resource and waitMs", async () => {
  const deployment = new Deployment(1);
  const locks = reentrant(deployment.redlock());
  const outer = locks.using(["a", "b"], () =>
    Promise.all([
      locks.using("b", () => deployment.sleep(1_000)),
      locks.using(["a", "b"], { waitMs: 300 }, () => {}),
    ]),
  );
  const { message } = await failure(deployment, outer);
  expect(message).toMatch(/^"b" is held .*The call gave up after 300 ms \(waitMs\)$/);
});

it.each(Object.entries(KINDS))(
  "a timeout of %s in an outage says once how long the call has waited, and names waitMs",
  async (_, { call }) => {
    const deployment = new Deployment(1);
    const redlock = deployment.redlock();
    deployment.servers[0]!.hang();
    const calls = [0, 1].map(() => call(redlock, 3_000, () => {}).catch((error) => error));
    for (const { message } of (await deployment.run(Promise.all(calls))) as Error[])
      expect(message).toMatch(/^no quorum [^(]*\. The call gave up after \d{4} ms \(waitMs\)$/);
  },
);
