import { describe, expect, it, vi } from "vitest";
import {
  type Lock,
  type LockOptions,
  Mutex,
  RedlockMutex,
  Semaphore,
} from "../../redis-semaphore/src/index.ts";
import Redlock5 from "../../redlock/src/index.ts";
import { ours as Redlock4 } from "../../redlock-4/test/packages.ts";
import { MemoryClient } from "./memory-client.ts";
import { subjects } from "./subjects.ts";

/** A client that grants everything. */
function createClient() {
  const run = vi.fn(async (...args: unknown[]) => {
    const callback = args.at(-1);
    if (typeof callback === "function") callback(null, 1);
    return 1;
  });
  return { run, client: { eval: run, evalsha: run } as never };
}

const refusal = (name: string, value: unknown) =>
  new RangeError(`${name} must be more than 0 ms, got ${JSON.stringify(value)}`);

describe.each([0, -1])("%i ms", (ms) => {
  it.each(subjects)(`$name refuses a lock of ${ms} ms, and sends nothing`, async (subject) => {
    const { run, client } = createClient();
    const name = { "redlock 5": "duration", "redlock 4": "ttl" }[subject.name] ?? "lockTimeout";
    await expect(subject.ours([client], ms, Infinity)("a")).rejects.toThrow(refusal(name, ms));
    expect(run).not.toHaveBeenCalled();
  });

  it(`\`using\` refuses a lock of ${ms} ms`, async () => {
    const redlock = new Redlock5([createClient().client]);
    await expect(redlock.using(["a"], ms, async () => {})).rejects.toThrow(refusal("duration", ms));
  });

  it(`a lock can be extended by ${ms} ms, even one on no resources`, async () => {
    const { client } = createClient();
    for (const redlock of [new Redlock5([client]), new Redlock4([client])]) {
      for (const resources of [["a"], []]) {
        const lock = await redlock.acquire(resources, 10_000);
        expect((await lock.extend(ms)).value).toBe(lock.value);
      }
    }
  });

  it(`with a lockTimeout of ${ms}, an external mutex can be released`, async () => {
    const { run, client } = createClient();
    const options = { lockTimeout: ms, identifier: "theirs", acquiredExternally: true } as const;
    const mutex = new Mutex(client, "a", options);
    await mutex.release();
    expect(run.mock.calls).toEqual([expect.arrayContaining(["mutex:a", "theirs"])]);
  });

  it.each<[string, (client: MemoryClient, options: LockOptions) => Lock]>([
    ["a mutex", (client, options) => new Mutex(client, "a", options)],
    ["a RedlockMutex", (client, options) => new RedlockMutex([client], "a", options)],
    ["a semaphore", (client, options) => new Semaphore(client, "a", 1, options)],
  ])(`taking %s over with a lockTimeout of ${ms} ends it`, async (_, create) => {
    const client = new MemoryClient();
    const running = create(client, { lockTimeout: 600_000 });
    await running.acquire();
    const { identifier } = running;
    await create(client, { lockTimeout: ms, identifier, acquiredExternally: true }).tryAcquire();
    running.stopRefresh();
    const next = create(client, { lockTimeout: 600_000, acquireTimeout: 10_000 });
    expect(await next.tryAcquire()).toBe(true);
    await next.release();
  });
});

it.each([0, -0.5, "", "0", null])("a callback gets the refusal of the ttl %j", async (ttl) => {
  const redlock = new Redlock4([createClient().client]);
  const error = await new Promise((resolve) => redlock.lock("a", ttl as number, resolve));
  expect(error).toEqual(refusal("ttl", ttl));
});
