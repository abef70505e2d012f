import { type RedisNode, Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { fenceKey } from "../../../../../packages/core/test/scripts.ts";
import { type Fault, first, late, lost, mute, only, slowReply } from "../recording-node.ts";
import { RATION } from "../suspicion.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/*
 * Clients begin with a permit in the middle, as the random number is always 0.5: with two permits the second one, and
 * with three the second, the third and the first.
 */

const keyOf = (permit: number): string => `lock:{api}#${permit}`;

/** Which permits a client holds on each node. */
const held = (setup: TestSetup, token: string, permits = 3): number[][] =>
  setup.nodes.map((_, node) =>
    Array.from({ length: permits }, (_, permit) => permit).filter(
      (permit) => setup.values(keyOf(permit))[node] === token,
    ),
  );

it("grants of different permits make no majority", async () => {
  const setup = createSetup(3);
  setup.occupy([0], 5_000, "other-1", keyOf(1));
  setup.occupy([1], 5_000, "other-2", keyOf(0));
  setup.occupy([2], 5_000, "other-1", keyOf(1));
  setup.occupy([2], 5_000, "other-2", keyOf(0));
  const redlock = setup.redlock();
  const attempts = heard(redlock, "attempt");
  expect(await setup.run(new Semaphore(redlock, "api", 2).tryAcquire())).toBeNull();
  expect(attempts.map(({ verdict }) => verdict)).not.toContain("won");
});

it("a permit that is free on a majority is found although each node has another first one free", async () => {
  const setup = createSetup(3);
  setup.occupy([1, 2], 5_000, "other-1", keyOf(1));
  setup.occupy([0, 2], 5_000, "other-2", keyOf(2));
  const semaphore = new Semaphore(setup.redlock(), "api", 3);
  const lease = await setup.run(semaphore.tryAcquire());
  expect(lease?.resources).toEqual(["{api}#0"]);
  expect(setup.clock.now).toBeLessThan(20);
  await setup.release(lease);
});

it("a node that has granted another permit gets the one that was won at once", async () => {
  const setup = createSetup(3);
  const { memory } = setup.node(2);
  setup.occupy([2], 5_000, "other", keyOf(1));
  const beforeRelease: Fault = async (_, execute) => {
    const reply = await execute();
    memory.execute(["DEL", keyOf(1)]);
    return reply;
  };
  setup.node(2).fault = only("acquire", first(1, beforeRelease));
  const lease = await setup.run(new Semaphore(setup.redlock(), "api", 2).acquire());
  await setup.clock.advance(1);
  expect(held(setup, lease.token)).toEqual([[1], [1], [1]]);
  await setup.release(lease);
});

it("two holders get their permits on a node that has granted each the permit of the other", async () => {
  const setup = createSetup(3);
  const overtaken = first(1, late(setup.clock, 0.5));
  const answerLate = slowReply(setup.clock, 1);
  setup.node(2).fault = only(["acquire", "release"], (sent, execute) =>
    answerLate(sent, () => overtaken(sent, execute) as Promise<unknown>),
  );
  const semaphores = [setup.redlock(), setup.redlock()].map(
    (redlock) => new Semaphore(redlock, "api", 2),
  );
  const leases = await setup.run(Promise.all(semaphores.map((semaphore) => semaphore.acquire())));
  await setup.clock.advance(5);
  expect(leases.map(({ token }) => held(setup, token))).toEqual([
    [[1], [1], [1]],
    [[0], [0], [0]],
  ]);
  for (const lease of leases) await setup.release(lease);
  await setup.clock.advance(5);
});

it("a node that had no permit free when it was asked gets the one that was won", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 5_000, "other-1", keyOf(0));
  setup.occupy([2], 1, "other-2", keyOf(1));
  setup.node(2).fault = only("acquire", first(1, slowReply(setup.clock, 2)));
  const lease = await setup.run(new Semaphore(setup.redlock(), "api", 2).acquire());
  await setup.clock.advance(3);
  expect(held(setup, lease.token)).toEqual([[1], [1], [1]]);
  await setup.release(lease);
});

it("a late grant of another permit is corrected during the lease", async () => {
  const setup = createSetup(3);
  setup.occupy([2], 100, "other", keyOf(1));
  setup.node(2).fault = only("acquire", first(1, late(setup.clock, 50)));
  const lease = await setup.run(new Semaphore(setup.redlock(), "api", 2).acquire());
  await setup.clock.advance(40);
  expect(held(setup, lease.token)).toEqual([[1], [1], []]);
  await setup.clock.advance(11);
  expect(held(setup, lease.token)).toEqual([[1], [1], []]);
  await setup.release(lease);
});

it("a grant of another permit that nobody heard of is released with the lease", async () => {
  const setup = createSetup(3);
  setup.occupy([2], 100, "other", keyOf(1));
  setup.node(2).fault = only("acquire", first(1, mute));
  const lease = await setup.run(new Semaphore(setup.redlock(), "api", 2).acquire());
  expect(held(setup, lease.token)).toEqual([[1], [1], [0]]);
  expect(await setup.release(lease)).toBe("released");
  await setup.clock.advance(1);
  expect(held(setup, lease.token)).toEqual([[], [], []]);
});

it("a correction that gets lost leaves no permit behind after the release", async () => {
  const setup = createSetup(3);
  setup.occupy([2], 100, "other", keyOf(1));
  setup.node(2).fault = only("release", first(1, lost));
  const lease = await setup.run(new Semaphore(setup.redlock(), "api", 2).acquire());
  await setup.clock.advance(1);
  expect(held(setup, lease.token)).toEqual([[1], [1], [0]]);
  expect(await setup.release(lease)).toBe("released");
  await setup.clock.advance(1);
  expect(held(setup, lease.token)).toEqual([[], [], []]);
});

it("a fencing token that a node has stored for another permit does not count as stored", async () => {
  const setup = createSetup(3);
  const fence = (permit: number): string => fenceKey(keyOf(permit));
  const earlier = String(setup.clock.wallMs() * 1_000 + 5_000_000);
  // The previous holder's token is on the first two nodes. The third node grants the other permit.
  for (const node of [0, 1])
    setup.node(node).memory.execute(["SET", fence(1), earlier, "PX", "86400000"]);
  setup.occupy([2], 5_000, "other", keyOf(1));
  setup.node(0).memory.execute(["DEL", fence(1)]);
  const redlock = setup.redlock({ fencing: true });
  const lease = await setup.run(new Semaphore(redlock, "api", 2).acquire());
  expect(lease.resources).toEqual(["{api}#1"]);
  expect(lease.fencingToken).toBeGreaterThan(Number(earlier));
  await setup.release(lease);
});

it("full nodes that name the same first holder do not hide that others have split a permit", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 5_000, "other", keyOf(1));
  for (const node of [0, 1, 2]) setup.occupy([node], 1, `other-${node}`, keyOf(0));
  const lease = await setup.run(new Semaphore(setup.redlock(), "api", 2).tryAcquire());
  expect(lease?.resources).toEqual(["{api}#0"]);
  await setup.release(lease);
});

it("a process that polls attempts again soon after a split vote, however long it has waited", async () => {
  const setup = createSetup(2);
  for (const permit of [0, 1]) setup.occupy([0, 1], 30_000, `other-${permit}`, keyOf(permit));
  const redlock = setup.redlock();
  const attempts = heard(redlock, "attempt");
  const waiting = setup.watch(new Semaphore(redlock, "api", 2).acquire({ waitMs: 20_000 }));
  await setup.clock.advance(5_000);
  for (const node of [0, 1]) setup.node(node).memory.execute(["DEL", keyOf(node)]);
  const before = attempts.length;
  while (attempts.length === before) await setup.clock.advance(10);
  for (const node of [0, 1]) setup.node(node).memory.execute(["DEL", keyOf(1 - node)]);
  await setup.clock.advance(200);
  expect(waiting.state).toBe("resolved");
  await setup.release(waiting.value);
});

it("a split vote is decided without a node that hangs", async () => {
  const setup = createSetup(3);
  setup.node(2).fault = lost;
  const redlock = setup.redlock({ nodeTimeoutMs: 100 });
  for (let cycle = 0; cycle < 3; cycle++) {
    await setup.release(await setup.run(redlock.acquire("warm-up")));
    await setup.clock.advance(200);
  }
  for (const node of [0, 1]) setup.occupy([node], 5_000, `other-${node}`, keyOf(node));
  setup.node(2).sent.length = 0;
  const attempts = heard(redlock, "attempt");
  expect(await setup.run(new Semaphore(redlock, "api", 2).tryAcquire())).toBeNull();
  expect(attempts.length).toBeGreaterThan(0);
  expect(Math.max(...attempts.map(({ elapsedMs }) => elapsedMs))).toBeLessThan(10);
  // Each attempt of its ration has an undo.
  expect(setup.node(2).sent.length).toBeLessThanOrEqual(2 * RATION);
});

it("a permit is not granted twice by one server under two names", async () => {
  const setup = createSetup(5);
  let tokens = 0;
  const random = { uniform: () => 0, token: () => `t${++tokens}` };
  const reach = (servers: readonly number[], delaysMs: readonly number[]): Redlock => {
    const nodes = servers.map((server, index): RedisNode => {
      const { memory } = setup.node(server);
      return {
        name: `name-${index}`,
        ordered: true,
        async send(command) {
          await new Promise<void>(
            (resolve) => void setup.clock.after(delaysMs[index] ?? 0, resolve),
          );
          return memory.send(command);
        },
      };
    });
    return new Redlock(nodes, { clock: setup.clock, random });
  };
  const right = new Semaphore(reach([0, 1, 2, 3, 4], [20, 1, 20, 1, 1]), "api", 2);
  const wrong = new Semaphore(reach([0, 0, 2, 3, 4], [5, 5.1, 6, 3, 3]), "api", 2);
  const other = new Semaphore(reach([0, 1, 2, 3, 4], [1, 1, 1, 1, 1]), "api", 2);
  const calls = [right.acquire(), wrong.tryAcquire()];
  await setup.clock.advance(15);
  const leases = [...(await setup.run(Promise.all(calls))), await setup.run(other.tryAcquire())];
  const holders = leases.filter((lease) => lease?.isHeld());
  expect(new Set(holders.map((lease) => lease?.resources[0])).size).toBe(holders.length);
  for (const lease of holders) await setup.release(lease);
  await setup.clock.advance(50);
});
