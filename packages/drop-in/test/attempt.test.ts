import { expect, it } from "vitest";
import { Holding, toCoreSettings, toKeys } from "../src/index.ts";
import { finish, useFakeTime } from "./fake-time.ts";
import { createServers, toFailure } from "./memory-servers.ts";

useFakeTime();

it("a lock's time counts from before its attempt, and lacks the drift", async () => {
  const { clients, acquire } = createServers();
  for (const client of clients) client.delayMs = 300;
  expect((await acquire(10_000)).expiration).toBe(10_000 - 102);
});

it("a lock has the votes that have arrived together with those of the majority", async () => {
  const { clients, servers } = createServers();
  const evalsha = clients[2].evalsha.bind(clients[2]);
  clients[2].evalsha = async (...args) => {
    for (let step = 0; step < 100; step++) await undefined;
    return evalsha(...args);
  };
  const attempt = Holding.attempt(servers, ["a"], toCoreSettings(10_000, 0.01));
  expect(await attempt.then(({ votes }) => votes)).toHaveLength(3);
});

it("grants that arrive after the lock's time give no lock, and the error says why", async () => {
  const { clients, attempt } = createServers();
  for (const client of clients) client.delayMs = 990;
  expect(toFailure(await attempt(1_000)).createError()).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    cause: { message: "the answers took too long for a lock of 1000 ms" },
  });
  expect(clients.flatMap((client) => client.keys())).toEqual([]);
});

it("an attempt that a majority refuses removes its key, and nobody has to wait for that", async () => {
  const { clients, attempt } = createServers();
  for (const client of clients.slice(1)) client.set("a", "other");
  const { code, untilUndone } = toFailure(await attempt());
  expect({ code, untilUndone }).toEqual({ code: "RESOURCE_HELD", untilUndone: undefined });
  expect(clients.map((client) => client.get("a"))).toEqual([undefined, "other", "other"]);
});

it.each([
  [300, 300],
  [5_000, 1_000],
])("after a split vote, an undo of %i ms is awaited for %i ms", async (delayMs, waitsMs) => {
  const { clients, attempt } = createServers();
  clients[1].set("a", "other");
  clients[2].server.kill();
  const attempting = attempt(60_000);
  // The attempt has been sent, so this delays only the undo.
  clients[0].delayMs = delayMs;
  const failure = toFailure(await attempting);
  const startMs = performance.now();
  await finish(failure.untilUndone!());
  expect(performance.now() - startMs).toBe(waitsMs);
});

it("an attempt waits for a slow vote that shows whether the lock is held", async () => {
  const { clients, attempt } = createServers();
  clients[0].server.kill();
  for (const client of clients.slice(1)) client.set("a", "other");
  clients[2].delayMs = 300;
  expect(toFailure(await attempt()).code).toBe("RESOURCE_HELD");
});

it("an error names the holder only if a majority does", async () => {
  const { clients, attempt, acquire } = createServers();
  await acquire();
  const describe = async () => toFailure(await attempt()).createError();
  expect(await describe()).toMatchObject({ remainingMs: 10_000 });
  clients[1].server.flush();
  clients[2].server.kill();
  expect(await describe()).toMatchObject({ code: "RESOURCE_HELD", remainingMs: undefined });
});

it("an attempt whose vote is tied is repeated for the lock's duration", async () => {
  const { clients, attempt } = createServers();
  clients[1].set("a", "other");
  clients[2].server.hang();
  expect(toFailure(await attempt(5_000)).code).toBe("RESOURCE_HELD");
  expect(performance.now()).toBeGreaterThanOrEqual(5_000);
  expect(performance.now()).toBeLessThan(6_500);
});

it("an empty name is refused", async () => {
  await expect(createServers().attempt(10_000, [""])).rejects.toThrow(TypeError);
});

it("each resource becomes one key, also if it is a number", () => {
  expect(toKeys(["a", "a"])).toEqual(["a"]);
  expect(toKeys(new Set([7, "b", "7"]))).toEqual(["7", "b"]);
});
