import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { describe, it, type TestContext } from "vitest";
import { libraries } from "../../redis-semaphore/test/libraries.ts";
import * as five from "../../redlock/test/packages.ts";
import * as four from "../../redlock-4/test/packages.ts";
import { startServer } from "./start-server.ts";
import { type Held, subjects } from "./subjects.ts";

// Each program runs on an original and on its replacement. Both must report the same losses, and no others.

// Only the package for redlock 4 depends on Bluebird.
const Bluebird: { using(disposer: unknown, work: () => unknown): Promise<unknown> } = createRequire(
  new URL("../../redlock-4/", import.meta.url),
)("bluebird");

type Setup = Awaited<ReturnType<typeof startServer>>;

/** `resolved`, or the class of the error. */
const outcome = (call: PromiseLike<unknown>): Promise<string> =>
  Promise.resolve(call).then(
    () => "resolved",
    (error) => error.constructor.name,
  );

/** The clients fail immediately while they are disconnected. */
const start = (test: TestContext, count: number) =>
  Promise.all(Array.from({ length: count }, () => startServer(test, false)));

const flush = (setups: Setup[]) => Promise.all(setups.map(({ server }) => server.flush()));

async function steal(setups: Setup[]): Promise<void> {
  for (const { client } of setups) {
    for (const key of await client.keys("*")) {
      const isString = (await client.type(key)) === "string";
      await (isString ? client.set(key, "another process") : client.del(key));
    }
  }
}

async function disconnect(setups: Setup[]): Promise<void> {
  for (const { client, proxy } of setups) {
    const closed = new Promise((resolve) => client.once("close", resolve));
    await Promise.all([proxy.refuse(), closed]);
  }
}

/** What happens to the servers while a lock is held. */
const FAULTS: Record<string, (setups: Setup[]) => Promise<unknown>> = {
  nothing: async () => {},
  "its keys are gone": flush,
  "its keys are stolen": steal,
  "a minority has lost it": (setups) => flush(setups.slice(2)),
  "a majority has lost it": (setups) => flush(setups.slice(1)),
  "a minority is down": (setups) => disconnect(setups.slice(2)),
  "all servers are down": disconnect,
  "one server has lost it and one is down": (setups) =>
    Promise.all([flush(setups.slice(1, 2)), disconnect(setups.slice(2))]),
  "the servers are slow": async (setups) => setups.map(({ proxy }) => proxy.delay(300)),
};

const PROGRAMS: Record<string, (lock: Held) => Promise<string[]>> = {
  "releases twice": async (lock) => [await outcome(lock.release()), await outcome(lock.release())],
  "releases twice concurrently": (lock) =>
    Promise.all([lock.release(), lock.release()].map(outcome)),
  "releases a copy": async (lock) => [await outcome(lock.copy().release())],
  extends: async (lock) => [await outcome(lock.extend())],
};

describe.concurrent.each(Object.entries(FAULTS))("after %s", (fault, cause) => {
  it(`each replacement settles like its original after this: ${fault}`, async (test) => {
    const setups = await start(test, 3);
    const clients = setups.map(({ client }) => client);
    const runs = {
      original: [] as (() => Promise<string>)[],
      ours: [] as (() => Promise<string>)[],
    };
    for (const subject of subjects) {
      for (const [program, run] of Object.entries(PROGRAMS)) {
        for (const side of ["original", "ours"] as const) {
          const acquire = subject[side](clients, 60_000, 1);
          // Loads the scripts, which could otherwise change the order of the commands.
          await (await acquire("first")).release();
          const lock = await acquire(`${side} ${subject.name} ${program}`);
          runs[side].push(async () => `${subject.name} ${program}: ${await run(lock)}`);
        }
      }
    }
    await Promise.all(clients.map((client) => client.ping()));
    await cause(setups);
    const [original, ours] = await Promise.all(
      [runs.original, runs.ours].map((side) => Promise.all(side.map((run) => run()))),
    );
    test.expect(ours).toEqual(original);
  });

  it(`using and disposer settle like their originals after this: ${fault}`, async (test) => {
    const setups = await start(test, 3);
    const clients = setups.map(({ client }) => client);
    const settings = { retryCount: 1, retryDelay: 20, retryJitter: 0 };
    const { promise: work, resolve: finish } = Promise.withResolvers<void>();
    const throwing = () => work.then(() => Promise.reject(new RangeError("no such customer")));
    const run = (side: string, Five: typeof five.ours.default, Four: typeof four.ours) => {
      const redlock = new Five(clients, settings);
      let handled = "no error";
      const disposer = new Four(clients, settings).disposer(`${side} c`, 60_000, (error) => {
        handled = error.name;
      });
      return Promise.all([
        outcome(redlock.using([`${side} a`], 60_000, () => work)),
        outcome(redlock.using([`${side} b`], 60_000, throwing)),
        outcome(Bluebird.using(disposer, () => work)).then((result) => `${result}, ${handled}`),
      ]);
    };
    const original = run("original", five.original.default, four.original);
    const ours = run("ours", five.ours.default, four.ours);
    for (const client of clients) await test.expect.poll(() => client.dbsize()).toBe(6);
    await cause(setups);
    finish();
    test.expect(await ours).toEqual(await original);
  });

  // There the original gives up at its first refresh, and the replacement only when the lock expires.
  if (fault.includes("down") && !fault.includes("minority")) return;
  it(`onLockLost is called as by the original after this: ${fault}`, async (test) => {
    const setups = await start(test, 3);
    // The original has the types of another version of ioredis.
    const clients = setups.map(({ client }) => client as never);
    const lost: string[][] = [[], []];
    const locks = libraries.flatMap(({ name, library }, side) => {
      const onLockLost = ({ message }: Error) => lost[side]?.push(message.replace(name, ""));
      const options = { lockTimeout: 30_000, refreshInterval: 1_500, onLockLost };
      return [
        new library.Mutex(clients[0]!, `${name} a`, options),
        new library.Semaphore(clients[0]!, `${name} b`, 2, options),
        new library.MultiSemaphore(clients[0]!, `${name} c`, 3, 2, options),
        new library.RedlockMutex(clients, `${name} d`, options),
        new library.RedlockSemaphore(clients, `${name} e`, 2, options),
        new library.RedlockMultiSemaphore(clients, `${name} f`, 3, 2, options),
      ];
    });
    await Promise.all(locks.map((lock) => lock.acquire()));
    await Promise.all(setups.map(({ client }) => client.ping()));
    await cause(setups);
    await sleep(4_000);
    await Promise.all(locks.map((lock) => lock.release()));
    test.expect(lost[1]?.sort()).toEqual(lost[0]?.sort());
  });
});

describe.concurrent.each(subjects.filter(({ name }) => !name.startsWith("Redlock")))(
  "$name",
  ({ name, original, ours }) => {
    const compare = async (test: TestContext, run: (open: typeof ours) => Promise<unknown>) => {
      const [expected, actual] = await Promise.all([run(original), run(ours)]);
      test.expect(actual).toEqual(expected);
      return actual;
    };

    it(`${name} settles like its original after the lock has expired`, (test) =>
      compare(test, async (open) => {
        const { client } = await startServer(test);
        const lock = await open([client], 1_000)("a");
        await sleep(1_100);
        return [await outcome(lock.extend()), await outcome(lock.release())];
      }));

    it(`${name} settles like its original if the client resends the release`, (test) =>
      compare(test, async (open) => {
        const { client, proxy } = await startServer(test);
        const acquire = open([client], 60_000, 1);
        await (await acquire("loads the scripts")).release();
        const lock = await acquire("a");
        proxy.dropReplies(1);
        return outcome(lock.release());
      }));

    it(`${name} rejects a release that the client gives up after the lock has expired`, async (test) => {
      const result = await compare(test, async (open) => {
        const setup = await startServer(test);
        const options = { maxRetriesPerRequest: 5, retryStrategy: () => 500 };
        const client = new Redis(setup.proxy.url, options).on("error", () => {});
        test.onTestFinished(() => client.disconnect());
        await client.ping();
        const lock = await open([client], 1_000)("a");
        await disconnect([{ ...setup, client }]);
        return outcome(lock.release());
      });
      test.expect(result).not.toBe("resolved");
    });
  },
);
