import { lazy, outcome } from "@redlatch/test-servers";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { redisSemaphore, redlatch } from "../../redis-semaphore/test/libraries.ts";
import * as five from "../../redlock/test/packages.ts";
import * as four from "../../redlock-4/test/packages.ts";
import { startServer } from "./start-server.ts";

// Programs that rely on more than the originals document.

let client: Awaited<ReturnType<typeof startServer>>["client"];
beforeEach(async (test) => {
  ({ client } = await startServer(test));
});

/** A Proxy that also wraps the objects in its properties, as libraries for tracing and reactive state do. */
const wrap = <Target extends object>(target: Target): Target =>
  new Proxy(target, {
    get(...access) {
      const value: unknown = Reflect.get(...access);
      const isWrapped = Object.prototype.toString.call(value) === "[object Object]";
      return isWrapped && value !== client ? wrap(value as object) : value;
    },
  });

/** A client that notes the types of the first three arguments of each call. */
function recordForms() {
  const forms = new Set<string>();
  const record =
    (method: "eval" | "evalsha") =>
    (...args: unknown[]) => {
      const types = args.slice(0, 3).map((arg) => (Array.isArray(arg) ? "array" : typeof arg));
      forms.add(`${method} ${types}`);
      return Reflect.apply(client[method], client, args);
    };
  return { forms, eval: record("eval"), evalsha: record("evalsha") };
}

describe.each([
  { name: "the originals", Five: five.original.default, Four: four.original, ...redisSemaphore },
  { name: "the replacements", Five: five.ours.default, Four: four.ours, ...redlatch },
])("$name", ({ Five, Four, Mutex, Semaphore }) => {
  it("a wrapper of a client gets the arguments in the form of its package", async () => {
    const [a, b, c] = [recordForms(), recordForms(), recordForms()];
    await (await new Five([a]).acquire(["a"], 30_000)).release();
    expect([...a.forms]).toEqual(["evalsha string,number,array", "eval string,number,array"]);
    await client.script("FLUSH");
    await (await new Four([b]).lock("a", 30_000)).unlock();
    expect([...b.forms]).toEqual(["evalsha string,array,function", "eval array,function"]);
    await new Semaphore(c as never, "a", 1, { refreshInterval: 0 }).acquire();
    expect([...c.forms]).toEqual(["evalsha string,number,string", "eval string,number,string"]);
  });

  it("a stub of a client needs only `evalsha`", async () => {
    const evalsha = vi.fn(async () => 1);
    await (await new Five([{ evalsha } as never]).acquire(["a"], 30_000)).release();
    expect(evalsha).toHaveBeenCalledTimes(2);
  });

  it("each call uses the clients that the Redlock has then", async () => {
    const pooled = client.duplicate();
    const [old, current] = [new Four([{} as never], null), new Five([pooled])];
    old.servers = [pooled];
    const [a, b] = [await old.lock("a", 30_000), await current.acquire(["b"], 30_000)];
    await pooled.quit();
    old.servers[0] = client;
    current.clients.clear();
    current.clients.add(client);
    await (await a.extend(30_000)).unlock();
    await (await b.extend(30_000)).release();
    expect(await client.dbsize()).toBe(0);
  });

  it("settings may come from environment variables, set or not", async () => {
    const unset = { retryCount: NaN, retryDelay: NaN, retryJitter: NaN };
    await new Five([client], { driftFactor: NaN }).acquire(["a"], 30_000);
    const errors = await Promise.all(
      [
        new Five([client], unset).acquire(["a"], 30_000),
        new Five([client]).acquire(["a"], 30_000, { retryCount: "0" as never }),
        new Four([client], unset).lock("a", 30_000),
        new Four([client], { retryCount: 1 }).lockWithOptions("a", 30_000, unset),
      ].map((call) => outcome(Promise.resolve(call))),
    );
    const once = [expect.any(Promise)];
    expect(errors).toMatchObject([once, once, 1, 2].map((attempts) => ({ attempts })));
  });

  it("every object works behind a Proxy", async () => {
    await wrap(await wrap(new Five([client])).acquire(["a"], 30_000)).release();
    await wrap(await wrap(new Four([client])).lock("a", 30_000)).unlock();
    const mutex = wrap(new Mutex(client as never, "a"));
    await mutex.acquire();
    expect([mutex.isAcquired, mutex.identifier]).toEqual([true, await client.get("mutex:a")]);
    await mutex.release();
    expect(await client.dbsize()).toBe(0);
  });

  it.each([true, false])(
    "a client behind a lazy Proxy works, and no constructor touches it (binds methods: %s)",
    async (binds) => {
      await client.ping();
      const create = vi.fn(() => client);
      const proxy = lazy(create, binds) as never;
      const [five, four] = [new Five([proxy]), new Four([proxy])];
      const others = [new Mutex(proxy, "a"), new Semaphore(proxy, "a", 1)];
      expect(create).not.toHaveBeenCalled();
      await (await five.acquire(["a"], 30_000)).release();
      await (await four.lock("a", 30_000)).unlock();
      for (const lock of others) await lock.acquire().then(() => lock.release());
      expect(await client.dbsize()).toBe(0);
    },
  );

  it("`using` extends and releases a stub of a lock, and reports its loss", async () => {
    const error = new Error("lost");
    const second = { expiration: 1, extend: () => Promise.reject(error), release: vi.fn() };
    const first = { expiration: Date.now() + 600, extend: async () => second };
    const redlock = new Five([client]);
    redlock.acquire = async () => first as never;
    await redlock.using(["a"], 600, async (signal) => {
      await expect.poll(() => signal.error).toBe(error);
    });
    expect(second.release).toHaveBeenCalledOnce();
  });

  it("`using` extends when `automaticExtensionThreshold` remains", async () => {
    const redlock = new Five([client], { automaticExtensionThreshold: 98_800 });
    const extend = vi.spyOn(redlock, "extend");
    await redlock.using(["a"], 100_000, async () => {
      await expect.poll(() => extend).toHaveResolved();
    });
  });

  it("a subclass of redlock 4 overrides a method with its synonym", async () => {
    class Prefixed extends Four {
      override lock = (name: string | string[], ttl: number) => this.acquire(`shop:${name}`, ttl);
      override unlock = (lock: four.ours.Lock) => this.release(lock);
    }
    const lock = await new Prefixed([client]).lock("a", 30_000);
    expect(await client.keys("*")).toEqual(["shop:a"]);
    await lock.unlock();
  });

  it("redlock 4 takes a callback in place of the options", async () => {
    const callback = vi.fn();
    const lock = await new Four([client]).lockWithOptions("a", 30_000, callback as never);
    await expect.poll(() => callback).toHaveBeenCalledWith(null, lock);
  });

  it("`quit` of redlock 4 resolves with the clients' replies", async () => {
    expect(await new Four([client]).quit()).toEqual(["OK"]);
  });

  it("a refreshInterval above lockTimeout lets a lock expire, and reports that only at the refresh", async () => {
    const [early, late] = [vi.fn(), vi.fn()];
    const options = { lockTimeout: 500, refreshInterval: 1e6, onLockLost: late };
    await new Mutex(client as never, "a", options).acquire();
    await new Mutex(client as never, "b", {
      ...options,
      refreshInterval: 1_000,
      onLockLost: early,
    }).acquire();
    await expect.poll(() => early).toHaveBeenCalledOnce();
    expect(await client.dbsize()).toBe(0);
    expect(late).not.toHaveBeenCalled();
  });
});
