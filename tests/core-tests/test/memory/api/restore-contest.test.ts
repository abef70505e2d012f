import type { RedisNode } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

const UNREACHABLE = "QUORUM_UNREACHABLE";

const readOutcome = (call: Promise<unknown>) =>
  call.then(
    () => "holds",
    (error) => error.code,
  );

async function handOver(world: Deployment) {
  const lease = await world.run(world.redlock().acquire("a", { ttlMs: 30_000 }));
  await world.run(world.sleep(100));
  return lease.handOver();
}

/** A process whose commands take `delaysMs[i]` longer to reach server i. */
function createReceiver(world: Deployment, delaysMs: readonly number[]) {
  return world.redlock({}, (node) => ({
    ...node,
    send: (command, options) =>
      world.sleep(delaysMs[Number(node.name.slice(1))]!).then(() => node.send(command, options)),
  }));
}

const readValues = ({ servers }: Deployment) =>
  servers.map((server) => server.dump()["lock:a"]?.value);

it.each([
  [
    [
      [0, 60],
      [60, 0],
    ],
  ],
  [
    [
      [0, 60, 60],
      [60, 0, 60],
      [60, 60, 0],
    ],
  ],
  [
    [
      [0, 0, 60, 60, 60],
      [60, 60, 0, 0, 60],
      [60, 60, 60, 60, 0],
    ],
  ],
])("receivers with the delays %j split the vote, and may try again", async (delays) => {
  const world = new Deployment(delays[0]!.length);
  const handle = await handOver(world);
  const receivers = delays.map((delaysMs) => createReceiver(world, delaysMs));

  const calls = receivers.map((receiver) => readOutcome(receiver.restore(handle)));

  expect(await world.run(Promise.all(calls))).toEqual(delays.map(() => UNREACHABLE));
  await expect(
    world.run(world.sleep(500).then(() => receivers[0]!.restore(handle))),
  ).resolves.toBeDefined();
});

it("the error after a split vote says why, and what to do", async () => {
  const world = new Deployment(2);
  const handle = await handOver(world);
  const calls = [
    [0, 60],
    [60, 0],
  ].map((delaysMs) => createReceiver(world, delaysMs).restore(handle).catch(String));
  const [message] = await world.run(Promise.all(calls));
  expect(message).toContain("another restore of this handle may be in the way, so try again");
});

it("the loser of a contest learns of its loss, and leaves no key behind the winner's release", async () => {
  const world = new Deployment(3);
  const handle = await handOver(world);
  const winner = createReceiver(world, [0, 0, 20]).restore(handle);
  const loser = readOutcome(createReceiver(world, [200, 200, 0]).restore(handle));

  const lease = await world.run(winner);
  expect(await world.run(loser)).toBe("LEASE_LOST");
  await world.run(lease.release());
  await world.run(world.sleep(1_000));

  expect(readValues(world)).toEqual([undefined, undefined, undefined]);
});

it("a handle whose keys are gone on too many servers is lost, also beside a hung one", async () => {
  const world = new Deployment(3);
  const handle = await handOver(world);
  world.servers[0]!.hang();
  for (const server of world.servers.slice(1)) server.flush();
  const startMs = world.clock.now;
  expect(await world.run(readOutcome(world.redlock().restore(handle)))).toBe("LEASE_LOST");
  expect(world.clock.now - startMs).toBeLessThan(100);
});

/** Delays the undo of a restore, as a pool or HTTP can. Its value is the handle's token. */
const delayUndo =
  (world: Deployment, token: string, delayMs: number) =>
  (node: RedisNode): RedisNode => ({
    ...node,
    ordered: false,
    async send(command, options) {
      if (command[4] === token) await world.sleep(delayMs);
      return node.send(command, options);
    },
  });

it.each(
  [1, 3].flatMap((servers) =>
    [1_300, 2_100, 3_000, 7_000].flatMap((stallMs) =>
      [0, 300, 1_500].map((undoMs) => ({ servers, stallMs, undoMs })),
    ),
  ),
)(
  "a receiver that retries in a stall gets the lease, with %j",
  async ({ servers, stallMs, undoMs }) => {
    const world = new Deployment(servers);
    const handle = await handOver(world);
    const receiver = world.redlock({}, undoMs ? delayUndo(world, handle.token, undoMs) : undefined);
    for (const server of world.servers) {
      server.hang();
      world.clock.after(stallMs, () => server.resume());
    }

    let outcome = UNREACHABLE;
    for (let tries = 0; outcome === UNREACHABLE && tries < 50; tries++) {
      outcome = await world.run(readOutcome(receiver.restore(handle)));
      if (tries > 0) await world.run(world.sleep(100));
    }

    expect(outcome).toBe("holds");
  },
);

it("another process gets the lease if it retries in the same stall", async () => {
  const world = new Deployment(1);
  const handle = await handOver(world);
  world.servers[0]!.hang();
  world.clock.after(3_000, () => world.servers[0]!.resume());
  expect(await world.run(readOutcome(world.redlock().restore(handle)))).toBe(UNREACHABLE);
  await world.run(world.sleep(100));
  expect(await world.run(readOutcome(world.redlock().restore(handle)))).toBe("holds");
});

it("a second receiver on a slow link learns that the lease is lost", async () => {
  const world = new Deployment(1);
  const handle = await handOver(world);
  await world.run(world.redlock().restore(handle));
  // With this TTL, the node's timeout is 500 ms.
  const second = createReceiver(world, [900]).restore(handle, { ttlMs: 10_000 });
  expect(await world.run(readOutcome(second))).toBe("LEASE_LOST");
});

it.each([
  { firstMs: 1_200, secondMs: 700, outcome: "LEASE_LOST", endMs: 1_900 },
  { firstMs: 1_200, secondMs: 1_900, outcome: UNREACHABLE, endMs: 2_000 },
  { firstMs: 1_900, secondMs: 400, outcome: "LEASE_LOST", endMs: 2_300 },
  { firstMs: 1_900, secondMs: 1_900, outcome: UNREACHABLE, endMs: 2_400 },
])(
  "if the attempts of a second receiver stall for $firstMs and $secondMs ms, it gets $outcome after $endMs ms",
  async ({ firstMs, secondMs, outcome, endMs }) => {
    const world = new Deployment(1);
    const handle = await handOver(world);
    await world.run(world.redlock().restore(handle));
    const delaysMs = [firstMs];
    world.clock.after(100, () => delaysMs.fill(secondMs));
    const startMs = world.clock.now;

    const second = createReceiver(world, delaysMs).restore(handle, { ttlMs: 10_000 });

    expect(await world.run(readOutcome(second))).toBe(outcome);
    expect(world.clock.now - startMs).toBeCloseTo(endMs, -2);
  },
);

it.each([
  [1, 1_000],
  [1, 1_950],
  [3, 1_000],
  [3, 1_950],
])(
  "on %i servers, a receiver that comes %i ms later gets the lease if the first one has timed out",
  async (count, laterMs) => {
    const world = new Deployment(count);
    const handle = await handOver(world);
    for (const server of world.servers) {
      server.hang();
      world.clock.after(2_100, () => server.resume());
    }
    const calls = [0, laterMs].map((ms) =>
      world.sleep(ms).then(() => readOutcome(world.redlock().restore(handle))),
    );
    expect(await world.run(Promise.all(calls))).toEqual([UNREACHABLE, "holds"]);
  },
);

it("a restore whose answer takes as long as the keys have left may be repeated", async () => {
  const world = new Deployment(1);
  const handle = await handOver(world);
  await world.run(world.sleep(27_000));
  world.servers[0]!.hang();
  world.clock.after(1_800, () => world.servers[0]!.resume());
  const receiver = world.redlock();
  await expect(world.run(receiver.restore(handle))).rejects.toThrow(/no quorum.*took too long/);
  expect(await world.run(readOutcome(receiver.restore(handle)))).toBe("holds");
});
