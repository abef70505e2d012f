import { expect, it } from "vitest";
import { Failure } from "../src/index.ts";
import { finish, sleep, useFakeTime } from "./fake-time.ts";
import { createServers, toFailure } from "./memory-servers.ts";

useFakeTime();

/** A lock on the first two servers. The third hangs, and has timed out so often that it is skipped. */
async function acquireBesideHungServer() {
  const { clients, acquire } = createServers();
  clients[2].server.hang();
  for (const name of ["x", "y", "z"]) await acquire(2_000, [name]);
  await finish(sleep(5_000));
  // These use up its ration of commands.
  for (let job = 0; job < 40; job++) await acquire(60_000, [`job:${job}`]);
  const holding = await acquire(60_000);
  return { clients, holding };
}

it("a release succeeds if a repetition in the background has deleted the keys before its retry", async () => {
  const { clients, acquire } = createServers();
  const holding = await acquire(60_000);
  for (const client of clients) client.failing = /RELEASE/;
  expect(toFailure(await finish(holding.release())).code).toBe("QUORUM_UNREACHABLE");
  for (const client of clients) client.failing = undefined;
  await finish(sleep(10_000));
  expect(clients.flatMap((client) => client.keys())).toEqual([]);
  expect(await finish(holding.release())).not.toBeInstanceOf(Failure);
  expect(toFailure(await finish(holding.release())).code).toBe("LEASE_LOST");
});

it("a skipped server that answers again stands in for one that fails", async () => {
  const { clients, holding } = await acquireBesideHungServer();
  clients[1].server.kill();
  setTimeout(() => clients[2].server.resume(), 100);
  expect(await finish(holding.release())).not.toBeInstanceOf(Failure);
});

it("a skipped server that still hangs does not stand in for one that fails", async () => {
  const { clients, holding } = await acquireBesideHungServer();
  clients[1].server.kill();
  expect(toFailure(await finish(holding.release())).code).toBe("QUORUM_UNREACHABLE");
});

it("a skipped server does not stand in for one that has lost the keys", async () => {
  const { clients, holding } = await acquireBesideHungServer();
  clients[1].set("a", "another process");
  setTimeout(() => clients[2].server.resume(), 100);
  expect(toFailure(await finish(holding.release())).code).toBe("LEASE_LOST");
});

it("an extension of a lost lock fails even if a release interrupts it", async () => {
  const { clients, acquire } = createServers();
  const holding = await acquire();
  for (const client of clients) client.set("a", "another process");
  const results = await finish(Promise.all([holding.extend(10_000), holding.release()]));
  expect(results.map((result) => toFailure(result).code)).toEqual(["LEASE_LOST", "LEASE_LOST"]);
});
