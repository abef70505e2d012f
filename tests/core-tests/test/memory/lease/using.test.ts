import { expect, it } from "vitest";
import { lost, only, refused } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("using acquires, runs, releases and returns what the work returns", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const value = await setup.run(
    redlock.using("a", async (lease) => {
      expect(lease.isHeld()).toBe(true);
      expect(setup.values()).toContain("t1");
      return 42;
    }),
  );
  expect(value).toBe(42);
  expect(setup.keys()).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});

it("using takes options between the resource and the work, and work that is not async", async () => {
  const setup = createSetup();
  const value = await setup.run(
    setup.redlock().using(["a", "b"], { ttlMs: 1_000 }, (lease) => lease.remainingMs()),
  );
  expect(value).toBe(988);
});

it("using extends the lease automatically as long as the work runs", async () => {
  const setup = createSetup();
  const value = await setup.run(
    setup.redlock({ ttlMs: 1_000 }).using("a", async (lease) => {
      await new Promise<void>((resolve) => void setup.clock.after(30_000, resolve));
      return lease.isHeld();
    }),
  );
  expect(value).toBe(true);
  expect(setup.clock.now).toBe(30_000);
});

it("using does not extend the lease if autoExtend is false", async () => {
  const setup = createSetup();
  const error = await setup.failure(
    setup.redlock().using("a", { ttlMs: 1_000, autoExtend: false }, async (lease) => {
      await new Promise<void>((resolve) => void setup.clock.after(2_000, resolve));
      return lease.isHeld();
    }),
  );
  expect(error).toMatchObject({ code: "LEASE_LOST", value: false });
  expect(setup.sent("extend")).toEqual([]);
});

it("using rejects with the error of the work, and releases the lease", async () => {
  const setup = createSetup();
  const thrown = new Error("work failed");
  for (const work of [
    () => {
      throw thrown;
    },
    () => Promise.reject(thrown),
  ]) {
    expect(await setup.failure(setup.redlock().using("a", work))).toBe(thrown);
    expect(setup.keys()).toEqual([]);
  }
});

it("using passes on a rejection of the work with undefined", async () => {
  const setup = createSetup();
  expect(await setup.failure(setup.redlock().using("a", () => Promise.reject(undefined)))).toBe(
    undefined,
  );
});

it("using keeps the result of work whose lease was lost if onLost is return", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 1_000, onLost: "return" });
  const outcomes = heard(redlock, "released");
  const value = await setup.run(
    redlock.using("a", async (lease) => {
      for (const node of setup.nodes) node.memory.flush();
      await new Promise<void>((resolve) => void setup.clock.after(2_000, resolve));
      expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
      return "paid";
    }),
  );
  expect(value).toBe("paid");
  expect(outcomes).toMatchObject([{ outcome: "expired" }]);
});

it("the onLost of a call wins over that of the constructor", async () => {
  const setup = createSetup();
  const work = () => {
    for (const node of setup.nodes) node.memory.flush();
    return new Promise<void>((resolve) => void setup.clock.after(5_000, resolve));
  };
  const using = setup.redlock({ onLost: "return" }).using("a", { onLost: "throw" }, work);
  expect(await setup.failure(using)).toMatchObject({ code: "LEASE_LOST" });
});

it("using prefers the work's own error to the loss", async () => {
  const setup = createSetup();
  const error = await setup.failure(
    setup.redlock({ ttlMs: 1_000 }).using("a", async () => {
      for (const node of setup.nodes) node.memory.flush();
      await new Promise<void>((resolve) => void setup.clock.after(2_000, resolve));
      throw new Error("work failed");
    }),
  );
  expect(error).toMatchObject({ message: "work failed" });
});

it("using returns the result of work that released or handed over the lease itself", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const released = await setup.run(redlock.using("a", (lease) => lease.release()));
  expect(released).toBe("released");
  const handle = await setup.run(redlock.using("a", (lease) => lease.handOver()));
  expect(handle.token).toBe("t2");
  await setup.clock.advance(10_001);
});

it("using hides no result and no error if the release fails", async () => {
  const setup = createSetup();
  for (const node of setup.nodes) node.fault = only("release", refused);
  const redlock = setup.redlock();
  expect(await setup.run(redlock.using("a", () => "value"))).toBe("value");
  for (const node of setup.nodes) node.fault = undefined;
  await setup.clock.advance(500);
  expect(setup.keys()).toEqual([]);
  const thrown = new Error("work failed");
  for (const node of setup.nodes) node.fault = only("release", lost);
  expect(await setup.failure(redlock.using("a", () => Promise.reject(thrown)))).toBe(thrown);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.clock.advance(500);
  expect(setup.keys()).toEqual([]);
});

it("using does not run the work without a lease", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2]);
  let ran = false;
  const error = await setup.failure(
    setup.redlock().using("a", { waitMs: 100 }, () => {
      ran = true;
    }),
  );
  expect(error).toMatchObject({ code: "RESOURCE_HELD" });
  expect(ran).toBe(false);
});

it("using refuses work that is not a function, before any I/O", async () => {
  const setup = createSetup();
  const error = await setup.failure(setup.redlock().using("a", "work" as never));
  expect(error).toBeInstanceOf(TypeError);
  expect(await setup.failure(setup.redlock().using("a", {}, undefined as never))).toBeInstanceOf(
    TypeError,
  );
  expect(await setup.failure(setup.redlock().tryUsing("a", null as never))).toBeInstanceOf(
    TypeError,
  );
  expect(setup.sent()).toEqual([]);
});

it("the caller's signal aborts lease.signal while the work of using runs, and the lease stays held until the work ends", async () => {
  const setup = createSetup();
  const caller = new AbortController();
  const reason = new Error("shutting down");
  const seen = setup.watch(
    setup.redlock().using("a", { signal: caller.signal }, async (lease) => {
      await new Promise<void>((resolve) => void setup.clock.after(100, resolve));
      expect(lease.signal.reason).toBe(reason);
      expect(lease.isHeld()).toBe(true);
      return "ended";
    }),
  );
  await setup.clock.advance(50);
  caller.abort(reason);
  await setup.clock.advance(50);
  expect(seen.error).toMatchObject({ code: "ABORTED", value: "ended" });
  expect(setup.keys()).toEqual([]);
});

it("the caller's signal ends the wait of using", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2]);
  const caller = new AbortController();
  let ran = false;
  const seen = setup.watch(
    setup.redlock().using("a", { signal: caller.signal }, () => {
      ran = true;
    }),
  );
  await setup.clock.advance(50);
  caller.abort("stop");
  await setup.clock.settle();
  expect(seen).toMatchObject({ state: "rejected", error: "stop", atMs: 50 });
  expect(ran).toBe(false);
});

it("the caller's signal does not abort the lease of a plain acquire", async () => {
  const setup = createSetup(3);
  const caller = new AbortController();
  const lease = await setup.run(setup.redlock().acquire("a", { signal: caller.signal }));
  caller.abort();
  expect(lease.isHeld()).toBe(true);
  expect(lease.signal.aborted).toBe(false);
  await setup.release(lease);
});

it("tryUsing runs the work if the resource is free", async () => {
  const setup = createSetup();
  const result = await setup.run(setup.redlock().tryUsing("a", () => 42));
  expect(result).toEqual({ ran: true, value: 42 });
  expect(setup.keys()).toEqual([]);
});

it("tryUsing skips the work if the resource is held, and says for how long", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2, 3, 4], 5_000);
  let ran = false;
  const result = await setup.run(
    setup.redlock().tryUsing("a", () => {
      ran = true;
    }),
  );
  expect(result).toEqual({ ran: false, remainingMs: 5_000 });
  expect(ran).toBe(false);
});

it("tryUsing skips the work after a split vote without saying for how long, as nobody holds the resource", async () => {
  const setup = createSetup(3);
  for (const index of [0, 1, 2]) setup.occupy([index], 5_000, `other-${index}`);
  const result = await setup.run(setup.redlock().tryUsing("a", () => 1));
  expect(result).toEqual({ ran: false, remainingMs: undefined });
});

it("tryUsing skips the work, and says for how long, if one of the two nodes that have the holder's key is down", async () => {
  const setup = createSetup(3);
  setup.occupy([0], 60_000);
  setup.node(1).memory.kill();
  let ran = false;
  const result = await setup.run(
    setup.redlock().tryUsing("a", () => {
      ran = true;
    }),
  );
  expect(result).toEqual({ ran: false, remainingMs: expect.closeTo(60_000, -3) });
  expect(ran).toBe(false);
});

it("using and tryUsing say where options and work belong", async () => {
  const redlock = createSetup().redlock();
  const work = () => 1;
  const missing = redlock.tryUsing("a", { ttlMs: 1_000 } as never);
  await expect(missing).rejects.toThrow("tryUsing(resource, options, work)");
  const trailing = redlock.using("a", work as never, { ttlMs: 1_000 } as never);
  await expect(trailing).rejects.toThrow("using(resource, options, work)");
});

it("tryUsing skips the work without I/O if the same Redlock holds the resource", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const count = setup.sent().length;
  expect(await setup.run(redlock.tryUsing("a", () => 1))).toEqual({
    ran: false,
    remainingMs: 9_898,
  });
  expect(setup.sent()).toHaveLength(count);
  await setup.release(lease);
});

it("tryUsing throws if no quorum answers", async () => {
  const setup = createSetup();
  for (const node of setup.nodes) node.memory.kill();
  const error = await setup.failure(setup.redlock().tryUsing("a", () => 1));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
});

it("tryUsing throws what the work throws, even an error that looks like a held resource", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  setup.occupy([0, 1, 2], 5_000, "other", "lock:b");
  const error = await setup.failure(
    redlock.tryUsing("a", () => redlock.acquire("b", { waitMs: 0 })),
  );
  expect(error).toMatchObject({ code: "RESOURCE_HELD", resources: ["b"] });
});

it("tryUsing extends automatically and throws a loss, like using", async () => {
  const setup = createSetup();
  const result = await setup.run(
    setup.redlock({ ttlMs: 1_000 }).tryUsing("a", async (lease) => {
      await new Promise<void>((resolve) => void setup.clock.after(5_000, resolve));
      return lease.isHeld();
    }),
  );
  expect(result).toEqual({ ran: true, value: true });
  const error = await setup.failure(
    setup.redlock({ ttlMs: 1_000 }).tryUsing("a", async () => {
      for (const node of setup.nodes) node.memory.flush();
      await new Promise<void>((resolve) => void setup.clock.after(2_000, resolve));
    }),
  );
  expect(error).toMatchObject({ code: "LEASE_LOST" });
});

it("await using releases a lease at the end of the scope, even if the scope throws", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const scope = async (fails: boolean): Promise<void> => {
    await using lease = await redlock.acquire("a");
    expect(lease.isHeld()).toBe(true);
    if (fails) throw new Error("in the scope");
  };
  await setup.run(scope(false));
  expect(setup.keys()).toEqual([]);
  expect(await setup.failure(scope(true))).toMatchObject({ message: "in the scope" });
  expect(setup.keys()).toEqual([]);
});

it("await using closes a Redlock at the end of the scope", async () => {
  const setup = createSetup();
  const outside = async () => {
    await using redlock = setup.redlock();
    await redlock.using("a", () => {});
    return redlock;
  };
  const redlock = await setup.run(outside());
  expect(await setup.failure(redlock.acquire("a"))).toMatchObject({ code: "CLOSED" });
});
