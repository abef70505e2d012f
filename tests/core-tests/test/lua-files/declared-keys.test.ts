import { forget, once, ReadWriteLock, Redlock, Semaphore } from "@redlatch/core";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { expect, it } from "vitest";

// The nodes of the simulator and of the tests in `memory` and `lua-54` refuse undeclared keys, too.

it.each([
  "return redis.call('GET', 'other')",
  "return redis.pcall('GET', 'other')",
  "return redis.call('DEL', KEYS[1], 'other')",
  "KEYS[2] = 'other' return redis.call('GET', KEYS[2])",
])("a memory node refuses an undeclared key only with declaredKeysOnly: %s", (lua) => {
  const command = ["EVAL", lua, "1", "declared"];
  expect(() => memoryNode().execute(command)).not.toThrow();
  expect(() => memoryNode({ declaredKeysOnly: true }).execute(command)).toThrow(
    'on the key "other", which is not in its KEYS',
  );
});

const USES: Record<string, (redlock: Redlock, work: () => Promise<void>) => Promise<unknown>> = {
  "a lock": (redlock, work) => redlock.using(["a", "b"], work),
  "a semaphore": (redlock, work) => new Semaphore(redlock, "a", 1).using(work),
  "a read-write lock": (redlock, work) => {
    const { read, write } = new ReadWriteLock(redlock, "a");
    return read.using(work).then(() => write.using(work));
  },
  once: (redlock, work) =>
    once(redlock, "a", { keepMs: 1_000 }, work).then(() => forget(redlock, "a")),
};

it.each(Object.entries(USES))(
  "the scripts of %s declare all keys, with fencing, the restart guard and a waiter",
  async (_, use) => {
    const clock = virtualClock();
    const memory = memoryNode({ clock, declaredKeysOnly: true });
    const errors: string[] = [];
    const send = (command: readonly string[]) =>
      memory.send(command).catch((error) => {
        if (!error.message.startsWith("NOSCRIPT")) errors.push(error.message);
        throw error;
      });
    const options = { clock, fencing: true, ttlMs: 1_000, restartGuard: { maxTtlMs: 1_000 } };
    const open = () => new Redlock([{ name: "node", send }], options);
    // Long enough for an extension.
    const work = () => new Promise<void>((resolve) => void clock.after(500, resolve));

    await clock.runUntil(open().trustNodes());
    await clock.runUntil(Promise.all([use(open(), work), use(open(), work)]));
    expect(errors).toEqual([]);
  },
);
