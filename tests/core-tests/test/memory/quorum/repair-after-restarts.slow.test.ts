import { Election } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createLock, Deployment, KINDS } from "../deployment.ts";

const RIVALS = { lock: "lock", permit: "permit", reader: "writer", writer: "reader" } as const;

/** Takes one minority after the other away for longer than a TTL, with hardly a pause between them. */
async function roll({ servers, clock }: Deployment, fault: "kill" | "hang", awayMs = 11_000) {
  const size = Math.floor(servers.length / 2);
  for (let first = 0; first < servers.length; first += size) {
    const minority = servers.slice(first, first + size);
    for (const server of minority) server[fault]();
    await clock.advance(awayMs);
    for (const server of minority) {
      if (fault === "hang") server.resume();
      else server.restart({ persistence: "all" });
    }
    await clock.advance(10);
  }
}

describe.each([
  [3, "kill", 1],
  [3, "hang", 100],
  [5, "kill", 100],
  [5, "hang", 1],
] as const)("%i servers, %s, round trips of %i ms", (count, fault, roundTripMs) => {
  it.each(KINDS)("a %s outlasts a rolling restart while others wait for it", async (kind) => {
    const world = new Deployment(count, roundTripMs);
    const lease = await world.run(createLock(kind, world.redlock()).acquire());
    for (let waiter = 0; waiter < 3; waiter++)
      createLock(RIVALS[kind], world.redlock()).acquire({ waitMs: Infinity });
    await roll(world, fault);
    expect(lease.signal.reason).toBeUndefined();
  });

  it("each manual extension succeeds during a rolling restart", async () => {
    const world = new Deployment(count, roundTripMs);
    const lease = await world.run(
      world.redlock({ fencing: true }).acquire("a", { autoExtend: false }),
    );
    const extensions = Array.from({ length: 8 }, (_, step) =>
      world.sleep(4_000 * (step + 1)).then(() => lease.extend().catch(String)),
    );
    await roll(world, fault);
    expect(await world.run(Promise.all(extensions))).toEqual(Array(8).fill(undefined));
  });

  it("a leader keeps its term during a rolling restart", async () => {
    const world = new Deployment(count, roundTripMs);
    const terms: AbortSignal[] = [];
    for (let candidate = 0; candidate < 3; candidate++) {
      new Election(world.redlock(), "a").run(({ signal }) => {
        terms.push(signal);
        return new Promise(() => {});
      });
    }
    await world.clock.advance(10_000);
    await roll(world, fault, 20_000);
    expect(terms.map(({ reason }) => reason)).toEqual([undefined]);
  });
});

it.each(KINDS)("a %s is extended on a server that was down at its acquisition", async (kind) => {
  const world = new Deployment(3);
  world.servers[0]!.kill();
  const lease = await world.run(createLock(kind, world.redlock()).acquire({ autoExtend: false }));
  await world.clock.advance(5_000);
  world.servers[0]!.restart({ persistence: "all" });
  world.servers[1]!.kill();
  await world.run(lease.extend());
  expect(lease.remainingMs()).toBeGreaterThan(9_000);
});

it.each(KINDS)("a %s does not regain a majority on a server that has lost it", async (kind) => {
  const world = new Deployment(3);
  const lease = await world.run(createLock(kind, world.redlock()).acquire());
  await world.clock.advance(100);
  world.servers[0]!.restart({ persistence: "none" });
  world.servers[1]!.kill();
  await world.clock.advance(10_000);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
});
