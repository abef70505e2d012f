import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import { type DeniedVote, once, ReadWriteLock, type Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

/** Without `customInspect`, as Node prints an uncaught error. */
const print = (value: unknown): string =>
  inspect(value, { depth: null, showHidden: true, customInspect: false });

function createRedlock(deployment: Deployment, token: string): Redlock {
  return deployment.redlock({
    owner: "ann",
    waitMs: 50,
    random: { uniform: () => 0.5, token: () => token },
  });
}

const CALLS = {
  "a lock": (redlock, work) => redlock.using("a", work),
  "a semaphore": (redlock, work) => new Semaphore(redlock, "a", 1).using(work),
  "a writer": (redlock, work) => new ReadWriteLock(redlock, "a").write.using(work),
  once: (redlock, work) => once(redlock, "a", { keepMs: 100 }, work),
} satisfies Record<string, (redlock: Redlock, work: () => Promise<void>) => Promise<unknown>>;

it.each(Object.entries(CALLS))(
  "the printed refusal of %s does not show the holder's token, also not as a cause",
  async (_, call) => {
    const deployment = new Deployment(3);
    const holding = call(createRedlock(deployment, "s3cret"), () => deployment.sleep(1_000));
    await deployment.clock.advance(10);
    const refused = call(createRedlock(deployment, "waiter"), async () => {});
    const error = await deployment.run(refused.catch((error) => error));
    expect(JSON.stringify(error)).toContain("s3cret");
    expect(print(new Error("failed", { cause: error }))).not.toContain("s3cret");
    await deployment.run<unknown>(holding);
  },
);

it("the printed error of a lost lease does not show the next holder's token", async () => {
  const deployment = new Deployment(1);
  const lease = await deployment.run(createRedlock(deployment, "loser1").acquire("a"));
  deployment.servers[0]?.execute(["SET", "lock:a", "s3cret", "PX", "5000"]);
  const error = await deployment.run(lease.extend().catch((error) => error));
  expect(error).toMatchObject({ code: "LEASE_LOST", votes: [{ token: "s3cret" }] });
  expect(print(error)).not.toContain("s3cret");
});

it("a program reads, copies, compares and changes a denial like a plain object", async () => {
  const deployment = new Deployment(1);
  await deployment.run(createRedlock(deployment, "s3cret").acquire("a"));
  const refused = createRedlock(deployment, "waiter").acquire("a");
  const [vote] = (await deployment.run(refused.catch((error) => error))).votes as [DeniedVote];
  const { remainingMs } = vote;
  const plain = { node: "s0", outcome: "denied", token: "s3cret", owner: "ann", remainingMs };
  expect(vote).toStrictEqual(plain);
  deepStrictEqual(vote, plain);
  deepStrictEqual(structuredClone(vote), plain);
  expect(JSON.stringify({ ...vote })).toBe(JSON.stringify(plain));
  expect(Object.assign(vote, { token: "redacted" }).token).toBe("redacted");
});

it.each([
  ["directly", (error: Error) => error],
  ["as a cause", (cause: Error) => new Error("not connected", { cause })],
])("a printed error does not show the arguments that a driver reports %s", async (_, wrap) => {
  const deployment = new Deployment(1);
  let fails = false;
  const redlock = deployment.redlock(
    { random: { uniform: () => 0.5, token: () => "s3cret" } },
    (node) => ({
      ...node,
      send([name, ...args], options) {
        const error = Object.assign(new Error("READONLY"), { command: { name, args } });
        return fails ? Promise.reject(wrap(error)) : node.send([name, ...args], options);
      },
    }),
  );
  const lease = await deployment.run(redlock.acquire("a"));
  fails = true;
  const error = await deployment.run(lease.extend().catch((error) => error));
  const { cause } = error.votes[0];
  expect((cause.cause ?? cause).command.args).toContain("s3cret");
  expect(print(error)).toContain("READONLY");
  expect(print(error)).not.toContain("s3cret");
});
