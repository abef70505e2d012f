import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import { type DeniedVote, once, ReadWriteLock, type Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

/** Without `customInspect`, as Node prints an uncaught error. */
const printToConsole = (value: unknown): string =>
  inspect(value, { depth: null, showHidden: true, customInspect: false });

/** As loggers write JSON: with the message, stack and causes of each error. */
const printAsJson = (value: unknown): string =>
  JSON.stringify(value, (_, part) => {
    if (!(part instanceof Error)) return part;
    const { message, stack, cause, errors } = part as AggregateError;
    return { ...part, message, stack, cause, errors };
  });

const print = (value: unknown): string => printToConsole(value) + printAsJson(value);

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
    expect(error.votes[0].token).toBe("s3cret");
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

it("a program reads and changes the token of a denial, but a copy does not have it", async () => {
  const deployment = new Deployment(1);
  await deployment.run(createRedlock(deployment, "s3cret").acquire("a"));
  const refused = createRedlock(deployment, "waiter").acquire("a");
  const [vote] = (await deployment.run(refused.catch((error) => error))).votes as [DeniedVote];
  const { remainingMs } = vote;
  const plain = { node: "s0", outcome: "denied", owner: "ann", remainingMs };
  expect(vote.token).toBe("s3cret");
  expect(vote).toStrictEqual(plain);
  deepStrictEqual(vote, plain);
  deepStrictEqual(structuredClone(vote), plain);
  expect(JSON.stringify({ ...vote })).toBe(JSON.stringify(plain));
  expect(Object.assign(vote, { token: "redacted" }).token).toBe("redacted");
});

it("a printed event does not show the holder's token", async () => {
  const deployment = new Deployment(3);
  await deployment.run(createRedlock(deployment, "s3cret").acquire("a"));
  const waiter = createRedlock(deployment, "waiter");
  const events: unknown[] = [];
  waiter.on("attempt", (event) => events.push(event));
  await deployment.run(waiter.tryAcquire("a"));
  expect(print(events)).toContain("denied");
  expect(print(events)).not.toContain("s3cret");
});

it("the console does not show the tokens of an inspection, but its JSON has them", async () => {
  const deployment = new Deployment(1);
  await deployment.run(createRedlock(deployment, "s3cret").acquire("a"));
  const inspection = await deployment.run(createRedlock(deployment, "reader").inspect("a"));
  expect(printToConsole(inspection)).not.toContain("s3cret");
  expect(JSON.parse(JSON.stringify(inspection))).toMatchObject({
    holder: { token: "s3cret" },
    nodes: [{ token: "s3cret" }],
  });
});

const LONG_TOKEN = "s3cret-of-22-letters-x";

/** Resolves with the error of an extension whose command the driver rejects, and with the events of that failure. */
async function failExtension(createError: (args: string[]) => Error) {
  const deployment = new Deployment(1);
  let fails = false;
  const redlock = deployment.redlock(
    { random: { uniform: () => 0.5, token: () => LONG_TOKEN } },
    (node) => ({
      ...node,
      send: (command, options) =>
        fails ? Promise.reject(createError(command.slice(1))) : node.send(command, options),
    }),
  );
  const events: unknown[] = [];
  redlock.on("nodeFailed", (event) => events.push(event));
  redlock.on("error", (event) => events.push(event));
  const lease = await deployment.run(redlock.acquire("a"));
  fails = true;
  return { error: await deployment.run(lease.extend().catch((error) => error)), events };
}

const createError = (fields: object): Error => Object.assign(new Error("ERR no"), fields);
const withCommand = (args: string[]): Error => createError({ command: { name: "evalsha", args } });

it.each<[string, (args: string[]) => Error]>([
  ["in `command`", withCommand],
  ["in `args`", (args) => createError({ args })],
  [
    "in a cause of a cause",
    (args) => createError({ cause: createError({ cause: withCommand(args) }) }),
  ],
  ["in the last error of a Cluster", (args) => createError({ lastNodeError: withCommand(args) })],
  ["in a list of errors", (args) => new AggregateError([withCommand(args)], "ERR no")],
  ["in its message", (args) => new Error(`ERR no such request: ${args.join(" ")}`)],
  ["as the client of Upstash does", () => new Error('ERR no, command was: ["s3cret"]')],
  [
    "as a server without scripts does",
    () => new Error("ERR unknown command 'evalsha', with args beginning with: '1' 's3cret-o' "),
  ],
])(
  "printed errors and events do not show the arguments that a driver reports %s",
  async (_, fail) => {
    const { error, events } = await failExtension(fail);
    expect(events).toHaveLength(2);
    expect(print(error)).toContain("ERR ");
    expect(print([error, events])).not.toContain("s3cret");
  },
);

it("a program can still read the arguments in a driver's error", async () => {
  const { error } = await failExtension(withCommand);
  expect(error.votes[0].cause.command.args).toContain(LONG_TOKEN);
});

it("a printed lease does not show its token", async () => {
  const deployment = new Deployment(1);
  const lease = await deployment.run(createRedlock(deployment, "s3cret").acquire("a"));
  expect(lease.token).toBe("s3cret");
  expect(print(lease) + print({ ...lease })).not.toContain("s3cret");
});

it("a printed inspection does not show the tokens of readers", async () => {
  const deployment = new Deployment(1);
  await deployment.run(new ReadWriteLock(createRedlock(deployment, "s3cret"), "a").read.acquire());
  const inspection = await deployment.run(new ReadWriteLock(deployment.redlock(), "a").inspect());
  expect(inspection.readers[0]?.token).toBe("s3cret");
  expect(printToConsole(inspection)).not.toContain("s3cret");
});
