import { expect, it } from "vitest";
import { finish, fixRandom, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import { RedlockMutex } from "../src/index.ts";

useFakeTime();

/** Servers with a round trip of 10 ms. Each is free, down, hung, or has the key of the named rival. */
const createClients = (...states: string[]) =>
  states.map((state) => {
    const client = new MemoryClient();
    client.delayMs = 10;
    if (state === "down") client.server.kill();
    else if (state === "hung") client.server.hang();
    else if (state !== "free") client.set("mutex:a", state);
    return client;
  });

const attemptOnce = (clients: MemoryClient[]) =>
  finish(
    new RedlockMutex(clients, "a", { identifier: "job", acquireAttemptsLimit: 1 }).tryAcquire(),
  );

it.each([
  ["a rival has a majority", ["free", "rival", "rival"]],
  ["no server has granted it", ["one", "another", "down"]],
  ["a majority is down", ["free", "rival", "down", "down", "down"]],
] as const)("an attempt is not repeated if %s", async (_, states) => {
  const clients = createClients(...states);
  expect(await attemptOnce(clients)).toBe(false);
  expect(clients[0]!.sentAtMs(/ACQUIRE/)).toEqual([0]);
});

it.each([
  ["has the first server asks again after half a round trip", ["free", "rival", "down"], 15],
  ["has the first server that answers does so, too", ["down", "free", "rival"], 15],
  ["lacks the first server asks again after a random delay", ["rival", "free", "down"], 70],
] as const)("after a split vote, the competitor that %s", async (_, states, secondMs) => {
  fixRandom(0.5);
  const clients = createClients(...states);
  expect(await attemptOnce(clients)).toBe(false);
  // The rival has not given way, so there is no third round.
  expect(clients[1]!.sentAtMs(/ACQUIRE/)).toEqual([0, secondMs]);
});

it("an attempt gets the lock if its rival gives way, without waiting for a server that hangs", async () => {
  const clients = createClients("free", "rival", "hung");
  setTimeout(() => clients[1]!.server.flush(), 5);
  expect(await attemptOnce(clients)).toBe(true);
  expect(performance.now()).toBeLessThan(100);
});

it.each([
  [10, 25],
  [100, 190],
])(
  "if two servers split the vote after %i ms, the third may decide it after %i ms",
  async (usualMs, slowMs) => {
    const clients = createClients("free", "rival", "free");
    for (const client of clients) client.delayMs = usualMs;
    clients[2]!.delayMs = slowMs;
    expect(await attemptOnce(clients)).toBe(true);
    expect(clients[0]!.sentAtMs(/ACQUIRE/)).toEqual([0]);
  },
);

it("a slow server decides if the rival does not give way", async () => {
  const clients = createClients("free", "rival", "free");
  clients[2]!.delayMs = 500;
  expect(await attemptOnce(clients)).toBe(true);
  expect(clients[0]!.sentAtMs(/ACQUIRE/)).toHaveLength(3);
});

it("an attempt gives up after a second if new rivals split the vote again and again", async () => {
  const clients = createClients("free", "rival", "down");
  setInterval(() => clients[1]!.set("mutex:a", `rival ${performance.now()}`), 5);
  expect(await attemptOnce(clients)).toBe(false);
  expect(performance.now()).toBeGreaterThanOrEqual(1_000);
  expect(performance.now()).toBeLessThan(1_100);
});
