import { ReadWriteLock, type RedisNode, Semaphore } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";
import { createSetup } from "../test-setup.ts";

const times = <Value>(count: number, create: (index: number) => Value) =>
  Array.from({ length: count }, (_, index) => create(index));

const start = (deployment: Deployment, permits: number, subscribes = false) =>
  new Semaphore(
    deployment.redlock({}, (node) => (subscribes ? deployment.subscribing(node) : node)),
    "s",
    permits,
  );

describe("a call with a weight", () => {
  it("takes that many permits or none, in each of the four methods", async () => {
    const setup = createSetup(3);
    const [mine, theirs] = times(2, () => new Semaphore(setup.redlock(), "s", 5));
    const lease = await setup.run(theirs!.acquire({ weight: 3 }));
    const keys = setup.keys();
    expect(keys).toHaveLength(9);

    expect(await setup.run(mine!.tryAcquire({ weight: 3 }))).toBeNull();
    expect(await setup.run(mine!.tryUsing({ weight: 3 }, () => {}))).toMatchObject({ ran: false });
    const refusal = await setup.failure(mine!.using({ weight: 3, waitMs: 100 }, () => {}));
    expect(refusal).toMatchObject({ code: "RESOURCE_HELD" });
    expect(setup.keys()).toEqual(keys);

    const rest = await setup.run(mine!.using({ weight: 2 }, ({ resources }) => resources));
    expect([...lease.resources, ...rest].sort()).toEqual(times(5, (permit) => `{s}#${permit}`));
    await setup.release(lease);
  });

  it("has an ordinary lease: with a fencing token, extended and handed over", async () => {
    const setup = createSetup(3);
    const semaphore = new Semaphore(setup.redlock({ fencing: true }), "s", 4);
    const first = await setup.run(semaphore.using({ weight: 4 }, (lease) => lease.fencingToken));
    const lease = await setup.run(semaphore.acquire({ weight: 3, ttlMs: 1_000 }));
    expect(lease.fencingToken).toBeGreaterThan(first!);
    await setup.clock.advance(800);
    await setup.run(lease.extend());
    await setup.clock.advance(800);
    const restored = await setup.run(setup.redlock().restore(lease.handOver()));
    expect((await setup.run(semaphore.inspect())).free).toBe(1);
    expect(await setup.release(restored)).toBe("released");
  });

  it("reuses the keys of the task before it only if their weights are equal", async () => {
    const deployment = new Deployment(3);
    const semaphore = start(deployment, 3);
    const weights = [2, 2, 3, 3, 2];
    const leases = await deployment.run(
      Promise.all(weights.map((weight) => semaphore.using({ weight }, (lease) => lease))),
    );
    expect(leases.map(({ resources }) => resources.length)).toEqual(weights);
    expect(new Set(leases.map(({ token }) => token)).size).toBe(3);
  });

  it("corrects a node that has granted other permits, without releasing one that has won", async () => {
    const deployment = new Deployment(3);
    deployment.servers[2]!.execute(["SET", "lock:{s}#1", "other", "PX", "5"]);
    const released: string[] = [];
    const watch = (node: RedisNode): RedisNode => ({
      ...node,
      send(command, options) {
        // A release has the time 0 in place of a TTL.
        if (command.at(-1) === "0")
          released.push(...command.filter((arg) => arg.startsWith("lock:")));
        return node.send(command, options);
      },
    });
    const random = { uniform: () => 0, token: () => "t1" };
    const semaphore = new Semaphore(deployment.redlock({ random }, watch), "s", 3);
    const lease = await deployment.run(semaphore.acquire({ weight: 2 }));
    await deployment.clock.advance(20);
    expect(lease.resources).toEqual(["{s}#0", "{s}#1"]);
    expect(new Set(released)).toEqual(new Set(["lock:{s}#2"]));
  });

  it("says in its error how many permits it needs, and so does a light call behind it", async () => {
    const deployment = new Deployment(1);
    const [holder, other] = times(2, () => start(deployment, 10));
    await deployment.run(holder!.acquire({ weight: 4 }));
    const refuse = (semaphore: Semaphore, weight: number, waitMs: number) =>
      semaphore.acquire({ weight, waitMs }).catch((error) => error.message);
    const light = deployment.sleep(10).then(() => refuse(other!, 1, 20));
    const calls = [refuse(holder!, 8, 50), refuse(other!, 8, 50), light];
    const heavy = expect.stringMatching(
      /extends it\), so fewer than the 8 permits of this call are free\. The call/,
    );
    expect(await deployment.run(Promise.all(calls))).toEqual([
      heavy,
      heavy,
      expect.stringMatching(/^"s" is kept for an earlier call that needs 8 permits\. The call/),
    ]);
  });

  it.each([0, 1.5, 1_001, "2"])("refuses the weight %j", async (weight) => {
    const semaphore = new Semaphore(createSetup(1).redlock(), "s", 3);
    await expect(semaphore.acquire({ weight: weight as number })).rejects.toThrow(
      /weight must be an integer from 1 to 1,000/,
    );
  });

  it("a weight is refused everywhere except in a call of a Semaphore", async () => {
    const redlock = createSetup(1).redlock();
    const options = { weight: 2 } as object;
    const message = "weight can only be set in a call of a Semaphore";
    await expect(redlock.acquire("a", options)).rejects.toThrow(message);
    await expect(new ReadWriteLock(redlock, "a").read.acquire(options)).rejects.toThrow(message);
    expect(() => new Semaphore(redlock, "s", 3, options)).toThrow(message);
  });
});

describe("a heavy call gets its turn", () => {
  const HOLD_MS = 100;

  /** Lets light tasks keep the semaphores busy. Returns how long a call of the first one waits for `weight` permits. */
  async function measureWait(
    deployment: Deployment,
    heavy: Semaphore,
    light: readonly Semaphore[],
    { weight, lightWeight = 1, waitMs = 10_000 }: Record<string, number>,
  ) {
    let [inUse, hasEnded] = [0, false];
    const hold = async (permits: number) => {
      inUse += permits;
      expect(inUse).toBeLessThanOrEqual(heavy.permits);
      await deployment.sleep(deployment.vary(HOLD_MS));
      inUse -= permits;
    };
    const tasks = light.map(async (semaphore) => {
      while (!hasEnded) {
        await semaphore
          .using({ weight: lightWeight, waitMs }, () => hold(lightWeight))
          .catch((error) => expect(error.code).toBe("RESOURCE_HELD"));
      }
    });
    await deployment.clock.advance(HOLD_MS);
    const startMs = deployment.clock.now;
    const waitedMs = await deployment.run(
      heavy.using({ weight }, async () => {
        const ms = deployment.clock.now - startMs;
        await hold(weight!);
        return ms;
      }),
    );
    hasEnded = true;
    await deployment.run(Promise.all(tasks));
    return waitedMs;
  }

  it.each([
    ["subscribe", true],
    ["poll", false],
  ])("among light processes that %s", async (_, subscribes) => {
    const deployment = new Deployment(3);
    const open = () => start(deployment, 6, subscribes);
    const light = times(3, open).flatMap((semaphore) => times(3, () => semaphore));
    expect(await measureWait(deployment, open(), light, { weight: 6 })).toBeLessThan(5 * HOLD_MS);
  });

  it("among the light tasks of its own process", async () => {
    const deployment = new Deployment(1);
    const semaphore = start(deployment, 6);
    const light = times(9, () => semaphore);
    expect(await measureWait(deployment, semaphore, light, { weight: 6 })).toBeLessThan(
      3 * HOLD_MS,
    );
  });

  it.each(["its own", "another"])("among calls of %s process that keep timing out", async (who) => {
    const deployment = new Deployment(1);
    const heavy = start(deployment, 6);
    const semaphore = who === "another" ? start(deployment, 6) : heavy;
    const light = times(9, () => semaphore);
    expect(await measureWait(deployment, heavy, light, { weight: 6, waitMs: 30 })).toBeLessThan(
      5 * HOLD_MS,
    );
  });

  it("with a weight of 500 of 1,000", async () => {
    const deployment = new Deployment(1);
    const open = () => start(deployment, 1_000, true);
    const options = { weight: 500, lightWeight: 150 };
    expect(await measureWait(deployment, open(), times(7, open), options)).toBeLessThan(
      5 * HOLD_MS,
    );
  });
});

describe("the line", () => {
  it("counts a heavy waiter once, and forgets it when it gives up", async () => {
    const deployment = new Deployment(1);
    const open = () => start(deployment, 6, true);
    await deployment.run(open().acquire({ weight: 2 }));
    const heavy = open()
      .acquire({ weight: 5, waitMs: 200 })
      .catch((error) => error.code);
    await deployment.clock.advance(20);
    const light = open().acquire();
    await deployment.clock.advance(20);
    expect(await deployment.run(open().inspect())).toMatchObject({ free: 4, waiters: 2 });

    expect(await deployment.run(heavy)).toBe("RESOURCE_HELD");
    const gaveUpMs = deployment.clock.now;
    await deployment.run(light);
    expect(deployment.clock.now - gaveUpMs).toBeLessThan(10);
  });

  it.each([
    ["one of the nodes lacks the holder's keys", [4, 4, 4], true],
    ["many light ones stand behind a heavy one", [8, ...times(12, () => 1)], false],
  ])("does not let waiters keep waking each other if %s", async (_, weights, losesKeys) => {
    const deployment = new Deployment(3);
    let messages = 0;
    const subscribe = (node: RedisNode) => deployment.subscribing(node, () => messages++);
    const open = () => new Semaphore(deployment.redlock({}, subscribe), "s", 10);
    await deployment.run(open().acquire({ weight: 8 }));
    await deployment.clock.advance(10);
    if (losesKeys) deployment.servers[2]!.flush();
    for (const weight of weights) {
      void open().acquire({ weight });
      await deployment.clock.advance(20);
    }
    messages = 0;
    await deployment.clock.advance(1_000);
    expect(messages).toBeLessThan(losesKeys ? 50 : 5);
  });

  it("calls as many waiters as a release has made room for", async () => {
    const deployment = new Deployment(1);
    const open = () => start(deployment, 6, true);
    const lease = await deployment.run(open().acquire({ weight: 6 }));
    const waiters = [2, 1, 2, 1].map(async (weight, index) => {
      await deployment.sleep(10 * index);
      return open().acquire({ weight });
    });
    await deployment.clock.advance(2_000);
    const releasedMs = deployment.clock.now;
    await deployment.run(Promise.all([lease.release(), ...waiters]));
    expect(deployment.clock.now - releasedMs).toBeLessThan(10);
  });
});
