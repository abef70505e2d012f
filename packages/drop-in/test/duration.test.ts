import { describe, expect, it, vi } from "vitest";
import { Mutex } from "../../redis-semaphore/src/index.ts";
import Redlock5 from "../../redlock/src/index.ts";
import { ours as Redlock4 } from "../../redlock-4/test/packages.ts";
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

  it(`with a lockTimeout of ${ms}, an external mutex can be released but not taken over`, async () => {
    const { run, client } = createClient();
    const options = { lockTimeout: ms, identifier: "theirs", acquiredExternally: true } as const;
    const mutex = new Mutex(client, "a", options);
    await expect(mutex.tryAcquire()).rejects.toThrow(refusal("lockTimeout", ms));
    await mutex.release();
    expect(run.mock.calls).toEqual([expect.arrayContaining(["mutex:a", "theirs"])]);
  });
});

it.each([0, -0.5, "", "0", null])("a callback gets the refusal of the ttl %j", async (ttl) => {
  const redlock = new Redlock4([createClient().client]);
  const error = await new Promise((resolve) => redlock.lock("a", ttl as number, resolve));
  expect(error).toEqual(refusal("ttl", ttl));
});
