import { once } from "node:events";
import {
  CounterElection,
  Election,
  extendByOwner,
  type RedisNode,
  Redlock,
  releaseByOwner,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { afterAll, beforeAll, describe, it, type TestContext } from "vitest";
import { LOCKS } from "./locks.ts";
import { type Deployment, type Kind, SETUPS } from "./setups.ts";

/** A call that waits in vain makes its test time out. */
const PATIENT = { ttlMs: 60_000, nodeTimeoutMs: 10_000, waitMs: Infinity };
const ELECTIONS = ["election", "counter election"] as const;

/** Lets waiters be late by seconds. Otherwise the line would pass them on a busy machine. */
function withLongSlack(node: RedisNode): RedisNode {
  const send = node.send.bind(node);
  node.send = ([name, ...args], options) =>
    send([name, ...args.map((arg, at) => (args[at - 1] === "slack" ? "3000" : arg))], options);
  return node;
}

describe.each(Object.entries(SETUPS))("%s", (_, setup) => {
  const [refused = [], cause = ""] = setup.refuses ?? [];
  let deployment: Deployment;
  let count = 0;
  beforeAll(async () => {
    deployment = await setup.start();
  });
  afterAll(() => deployment?.stop());

  /** Gives a test a name of its own, and opens processes that end with it. */
  function prepare({ onTestFinished }: TestContext, kind: Kind, start = "") {
    const name = `${start}job${count++}`;
    let nodeCount = 0;
    async function open() {
      const clients = await deployment.connect(kind, name);
      const nodes = clients.map(({ node }) => withLongSlack(node));
      nodeCount = nodes.length;
      const redlock = new Redlock(nodes, { ...PATIENT, ...setup.options });
      onTestFinished(async () => {
        await redlock.close({ graceMs: 0 });
        for (const client of clients) await client.close();
      });
      if (setup.options?.restartGuard) await redlock.trustNodes();
      return { redlock, node: nodes[0]! };
    }
    return {
      name,
      countNodes: () => nodeCount,
      openRedlock: async () => (await open()).redlock,
      openLock: async () => LOCKS[kind as keyof typeof LOCKS]((await open()).redlock, name),
      openSemaphore: async () => new Semaphore((await open()).redlock, name, 2),
      async openElection(candidateId: string) {
        const { redlock, node } = await open();
        const options = { candidateId, retryPeriodMs: 200 };
        return kind === "election"
          ? new Election(redlock, name, options)
          : new CounterElection(node, name, {
              ...options,
              officeDelayMs: 0,
              nodeTimeoutMs: PATIENT.nodeTimeoutMs,
            });
      },
    };
  }

  const rows = (kinds: readonly Kind[]) =>
    kinds
      .filter((kind) => !refused.includes(kind))
      .flatMap((kind) => (setup.names ?? [""]).map((start) => [kind, start] as const));
  const locks = rows(Object.keys(LOCKS) as Kind[]);

  it.concurrent.for(locks)(
    "%s %sjob excludes, extends, shows its holder and can be freed",
    async ([kind, start], context) => {
      const { expect } = context;
      const { countNodes, openLock } = prepare(context, kind, start);
      const [ours, theirs] = [await openLock(), await openLock()];
      const owner = "first line\n500 second:line";
      const findOwned = async () =>
        (await theirs.inspect()).holders.filter((holder) => holder?.owner);
      await ours.fill?.();

      const lease = await ours.acquire({ owner });
      expect(lease.fencingToken !== undefined).toBe(kind.startsWith("fenced"));
      // If a slow server lacks the script, the extension can overtake the resent acquisition. That key then keeps its
      // first TTL, and `inspect` shows the shortest one.
      await expect.poll(() => lease.votes).toHaveLength(countNodes());
      await expect(theirs.oppose({ waitMs: 0 })).rejects.toMatchObject({ code: "RESOURCE_HELD" });
      await lease.extend(120_000);
      await expect
        .poll(findOwned)
        .toMatchObject([{ owner, remainingMs: expect.toSatisfy((ms) => ms > 60_000) }]);
      expect(await lease.release()).toBe("released");
      await expect.poll(findOwned).toEqual([]);

      const second = await ours.acquire();
      if (lease.fencingToken) expect(second.fencingToken).toBeGreaterThan(lease.fencingToken);
      expect(await ours.forceRelease()).toBe("released");
      expect(second.isHeld()).toBe(false);

      const third = await ours.acquire();
      expect(await theirs.forceRelease()).toBe("released");
      await expect(third.extend()).rejects.toMatchObject({ code: "LEASE_LOST" });
    },
  );

  it.concurrent.for(locks)(
    "%s %sjob serves its waiters, in order if it has a line",
    async ([kind, start], context) => {
      const { expect } = context;
      const { name, openLock } = prepare(context, kind, start);
      const hasLine = !setup.hasNoLine?.(kind, name);
      const holder = await openLock();
      await holder.fill?.();
      const lease = await holder.oppose();
      const order: number[] = [];
      const waits = [];
      for (const place of [1, 2, 3]) {
        const lock = await openLock();
        const acquiring = place === 2 ? lock.oppose() : lock.acquire();
        waits.push(
          acquiring.then((next) => {
            order.push(place);
            return next.release();
          }),
        );
        if (hasLine) await expect.poll(holder.inspect).toMatchObject({ waiters: place });
      }
      expect(order).toEqual([]);
      await lease.release();
      await Promise.all(waits);
      expect(hasLine ? order : order.sort()).toEqual([1, 2, 3]);
    },
  );

  it.concurrent.for(rows(["permit"]))(
    "%s %sjob with a weight waits for all its permits, or says why it cannot have them",
    async ([kind, start], context) => {
      const { expect } = context;
      const { name, openSemaphore } = prepare(context, kind, start);
      const [heavy, light] = [await openSemaphore(), await openSemaphore()];
      const first = await light.acquire();
      const acquiring = heavy.acquire({ weight: 2 });
      if (setup.refusesWeights?.(kind, name)) {
        await expect(acquiring).rejects.toThrow(/a weight above 1/);
        return;
      }
      if (!setup.hasNoLine?.(kind, name))
        await expect.poll(() => light.inspect()).toMatchObject({ free: 1, waiters: 1 });
      await first.release();
      const lease = await acquiring;
      expect(lease.resources).toHaveLength(2);
      await lease.extend();
      expect(await light.tryAcquire()).toBeNull();
      expect(await lease.release()).toBe("released");
    },
  );

  it.concurrent.for(rows(["mutex"]))(
    "%s %sjob is taken, extended and released by its owner from different processes",
    async ([kind, start], context) => {
      const { expect } = context;
      const { name, openRedlock } = prepare(context, kind, start);
      const [taker, other] = [await openRedlock(), await openRedlock()];
      const owner = "first line\n500 second:line é";
      const ours = { owner, ttlMs: 60_000 };
      const theirs = { owner: "first line", ttlMs: 60_000 };
      const expectHeldFor = (leastMs: number) =>
        expect
          .poll(() => taker.inspect(name))
          .toMatchObject({
            holder: { owner, remainingMs: expect.toSatisfy((ms) => ms > leastMs) },
          });

      expect(await tryAcquireOrExtendByOwner(taker, name, ours)).toBe(true);
      expect(await other.tryAcquire(name)).toBeNull();
      expect(await tryAcquireOrExtendByOwner(other, name, theirs)).toBe(false);
      expect(await extendByOwner(other, name, theirs)).toBe(false);
      expect(await releaseByOwner(other, name, theirs)).toBe("expired");

      expect(await extendByOwner(other, name, { owner, ttlMs: 90_000 })).toBe(true);
      await expectHeldFor(60_000);
      expect(await tryAcquireOrExtendByOwner(other, name, { owner, ttlMs: 120_000 })).toBe(true);
      expect(await extendByOwner(other, name, ours)).toBe(true);
      await expectHeldFor(90_000);

      expect(await releaseByOwner(other, name, ours)).toBe("released");
      expect(await extendByOwner(other, name, ours)).toBe(false);
      expect(await tryAcquireOrExtendByOwner(other, name, theirs)).toBe(true);
    },
  );

  it.concurrent.for(rows(["mutex"]))(
    "%s %sjob stays with its owner while another process waits, until the owner releases it",
    async ([kind, start], context) => {
      const { expect } = context;
      const { name, openRedlock } = prepare(context, kind, start);
      const [holder, waiter] = [await openRedlock(), await openRedlock()];
      const options = { owner: "tab", ttlMs: 120_000 };
      const waiters = setup.hasNoLine?.(kind, name) ? 0 : 1;
      expect(await tryAcquireOrExtendByOwner(holder, name, options)).toBe(true);
      const acquiring = waiter.acquire(name);
      await expect.poll(() => holder.inspect(name)).toMatchObject({ waiters });

      expect(await tryAcquireOrExtendByOwner(holder, name, options)).toBe(true);
      expect(await extendByOwner(holder, name, options)).toBe(true);
      await expect
        .poll(() => holder.inspect(name))
        .toMatchObject({ holder: { owner: "tab" }, waiters });

      expect(await releaseByOwner(holder, name, options)).toBe("released");
      const lease = await acquiring;
      expect(await tryAcquireOrExtendByOwner(holder, name, options)).toBe(false);
      expect(await lease.release()).toBe("released");
    },
  );

  it.concurrent.for(rows(ELECTIONS))(
    "%s %sjob names its leader, and then the next one",
    async ([kind, start], context) => {
      const { expect } = context;
      const { openElection } = prepare(context, kind, start);
      const [first, second] = [await openElection("first"), await openElection("second")];
      const terms: number[] = [];
      const lead = (election: typeof first) =>
        election.run(
          async ({ term, signal }) => {
            terms.push(term);
            await once(signal, "abort");
          },
          { once: true },
        );
      expect(await second.leader()).toBeNull();
      const runs = [lead(first)];
      await expect.poll(() => terms).toHaveLength(1);
      runs.push(lead(second));
      await expect
        .poll(() => second.leader())
        .toMatchObject({ candidateId: "first", term: terms[0] });
      first.resign();
      await expect.poll(() => terms).toHaveLength(2);
      await expect
        .poll(() => first.leader())
        .toMatchObject({ candidateId: "second", term: terms[1] });
      second.resign();
      await Promise.all(runs);
      expect(terms[1]).toBeGreaterThan(terms[0]!);
    },
  );

  it.concurrent.for(refused)("%s is refused at once, with the cause", async (kind, context) => {
    const { openLock, openElection } = prepare(context, kind);
    const call =
      kind in LOCKS ? (await openLock()).acquire() : (await openElection("first")).run(() => {});
    await context.expect(call).rejects.toThrow(TypeError);
    await context.expect(call).rejects.toThrow(cause);
  });
});
