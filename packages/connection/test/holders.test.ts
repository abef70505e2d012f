import { describe, expect, it, vi } from "vitest";
import type { Supervisor } from "../src/index.ts";
import { FakeServer, never } from "./fake-driver.ts";
import {
  connectTo,
  connectToCluster,
  countReadings,
  HOUR_MS,
  routeByKey,
  startRun,
} from "./fake-runs.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { LOADING, READONLY } from "./supervise.ts";

// What an adapter does for the holders of locks, on fake time.

useFakeTime();

const HOLDERS_FIRST_MS = 2_000;

const refusing = () => Object.assign(new FakeServer(), { refusal: new Error("ECONNREFUSED") });

/** Has a server reject everything, until the returned function is called. */
function startLoading(server: FakeServer) {
  const { replies } = server;
  server.replies = { EVAL: new Error(LOADING), EVALSHA: new Error(LOADING) };
  return () => {
    server.replies = replies;
  };
}

/** Returns a function that asks whether the server of a key was replaced since now. */
function noteGrant(supervisor: Supervisor, key = "a") {
  const grantedMs = performance.now();
  return async () => {
    const lostKeys = { grantedAgoMs: () => performance.now() - grantedMs, onReplaced: vi.fn() };
    const serverCheck = { pauseMs: 0, lostKeys };
    const options = { key, signal: new AbortController().signal, serverCheck };
    expect(await peek(supervisor.send(["EVALSHA", "sha", "1", key], options, "node"))).toBe(1);
    return lostKeys.onReplaced.mock.calls.length > 0;
  };
}

async function hold(server = startRun("old")) {
  const connected = await connectTo(server);
  await connected.lock();
  const listener = vi.fn();
  const end = connected.supervisor.watchServer!(listener, () => ["a", "b"]);
  const wasReplaced = noteGrant(connected.supervisor);
  await pass(1_000);
  return { ...connected, listener, end, wasReplaced };
}

it("a holder causes no command and no timer while its server stays up", async () => {
  const server = startRun("same");
  await hold(server);
  await pass(HOUR_MS);
  expect([server.names, vi.getTimerCount()]).toEqual([["EVAL", "EVALSHA"], 0]);
});

/**
 * Takes a lock over a client that reconnects by itself. The grant overtakes its reading, and the server restarts. That
 * reading ends with the reply that `endReading` is given.
 */
async function restartDuringReading() {
  const server = startRun("old");
  const connected = await connectTo(server, { hasSeveralMasters: true });
  await connected.lock();
  const oldReading = await server.send(["EVAL"]);
  // An unknown script is a sign of a reconnection, so the next lock is sent beside a new reading.
  const { replies } = server;
  server.replies = { EVALSHA: new Error("NOSCRIPT No matching script") };
  await connected.lock();
  const reading = Promise.withResolvers<unknown>();
  server.replies = { ...replies, EVAL: () => reading.promise };
  await pass(10);
  expect(await connected.lock()).toBe(0);
  await pass(10);
  const wasReplaced = noteGrant(connected.supervisor);
  await pass(10);
  server.replies = startRun("new").replies;
  return { ...connected, server, oldReading, wasReplaced, endReading: reading.resolve };
}

it.for([
  { fate: "is never answered", reply: never },
  { fate: "fails", reply: () => new Error("read ECONNRESET") },
  { fate: "reaches the new run", reply: (server: FakeServer) => server.send(["EVAL"]) },
])(
  "a holder finds a restart if its grant has overtaken a reading that $fate",
  async ({ reply }) => {
    const { server, endReading, wasReplaced } = await restartDuringReading();
    endReading(reply(server));
    await pass(3_000);
    expect(await wasReplaced()).toBe(true);
  },
);

it("a reading of the old run that arrives after one of the new run counts as no further restart", async () => {
  const { supervisor, lock, endReading, oldReading, wasReplaced } = await restartDuringReading();
  await pass(3_000);
  expect(await wasReplaced()).toBe(true);
  await pass(15_000);
  const wasReplacedAgain = noteGrant(supervisor);
  await pass(100);
  endReading(oldReading);
  await pass(100);
  expect([await lock(), await wasReplacedAgain()]).toEqual([0, false]);
});

it("a server that is down is tried every 100 ms, and the holder hears of the new run", async () => {
  const { client, lose, listStartsMs, listener } = await hold();
  client.server = refusing();
  lose();
  await pass(60_000);
  const starts = listStartsMs().slice(1);
  const gaps = starts.slice(1).map((ms, index) => ms - starts[index]!);
  expect([starts[0], starts.at(-1)! > 60_500]).toEqual([1_000, true]);
  expect(new Set(gaps)).toEqual(new Set([100]));
  client.server = startRun("new");
  await pass(100);
  expect(listener).toHaveBeenCalledOnce();
  await pass(1_000);
  expect(vi.getTimerCount()).toBe(0);
});

it("another failed attempt to connect does not delay the next one of the holders", async () => {
  const { client, connections, lose, supervisor, listener } = await hold();
  client.server = refusing();
  lose();
  await pass(50);
  supervisor.open();
  await pass();
  expect(connections).toHaveLength(3);
  client.server = startRun("new");
  await pass(50);
  expect(listener).toHaveBeenCalledOnce();
});

it.each(["the holder has gone", "the client is closed"])(
  "a server that is down is no longer tried when %s",
  async (reason) => {
    const { client, connections, lose, end } = await hold();
    client.server = refusing();
    lose();
    await pass(1_000);
    if (reason === "the holder has gone") end();
    else client.isOpen = false;
    const count = connections.length;
    await pass(5_000);
    expect([connections.length, vi.getTimerCount()]).toEqual([count, 0]);
  },
);

it("a closed connection to the same run is replaced, and the holder hears nothing", async () => {
  const { connections, lose, listener, wasReplaced } = await hold();
  lose();
  await pass(5_000);
  expect(connections.map(({ isReady }) => isReady)).toEqual([false, true]);
  expect(listener).not.toHaveBeenCalled();
  expect(await wasReplaced()).toBe(false);
});

it("a holder's connection leaves a server that has come back as a replica", async () => {
  const { client, lose, listener } = await hold();
  client.server = new FakeServer({ EVAL: new Error(READONLY) });
  lose();
  await pass(100);
  client.server = startRun("promoted", { ageMs: HOUR_MS, formerMaster: "old" });
  await pass(1_000);
  expect(listener).toHaveBeenCalledOnce();
});

it("only keys that were granted before a restart have gone with the server", async () => {
  const { supervisor, lose, reconnect, wasReplaced } = await hold();
  lose();
  await reconnect(startRun("new"));
  await pass(1);
  expect([await wasReplaced(), await noteGrant(supervisor)()]).toEqual([true, false]);
});

it("the keys of many lost leases need no further reading after a known restart", async () => {
  const { lose, reconnect, wasReplaced } = await hold();
  const restarted = startRun("new");
  lose();
  await reconnect(restarted);
  for (let count = 0; count < 10; count++) await wasReplaced();
  expect(countReadings(restarted)).toBe(1);
});

it("the question about lost keys finds a restart that a proxy has hidden", async () => {
  const routes = { a: startRun("old") };
  const { wasReplaced, listener, lock } = await hold(routeByKey(routes));
  routes.a = startRun("new");
  expect(await wasReplaced()).toBe(true);
  expect(listener).toHaveBeenCalledOnce();
  expect(await lock()).toBe(10_000);
});

it("a restart that a proxy has hidden long ago explains no loss, and causes no pause", async () => {
  const routes = { a: startRun("old") };
  const { supervisor, lock } = await hold(routeByKey(routes));
  routes.a = startRun("new");
  await pass(20_000);
  await lock();
  expect([await noteGrant(supervisor)(), await lock()]).toEqual([false, 0]);
});

it.each([1_000, 60_000])(
  "a failover in a Cluster after %i ms concerns only the keys of that master",
  async (outageMs) => {
    const { supervisor, lock, place } = await connectToCluster();
    const endFirst = place("a", "host:1", startRun("first"));
    place("b", "host:2", startRun("second"));
    await lock("a");
    await lock("b");
    const listener = vi.fn();
    supervisor.watchServer!(listener, () => ["a", "b"]);
    const questions = [noteGrant(supervisor, "a"), noteGrant(supervisor, "b")];
    endFirst();
    await pass(outageMs);
    place("a", "host:3", startRun("third", { ageMs: HOUR_MS, formerMaster: "first" }));
    expect([await questions[0]!(), await questions[1]!()]).toEqual([true, false]);
    expect(["a", "b"].map(listener.mock.calls[0]![0])).toEqual([true, false]);
  },
);

describe("in a Cluster that loses a master", () => {
  async function lockInCluster() {
    const cluster = await connectToCluster();
    cluster.place("a", "host:1", startRun("first"));
    cluster.place("b", "host:2", startRun("second"));
    await cluster.lock("a");
    await cluster.lock("b");
    await pass(1_000);
    return cluster;
  }

  it.each([
    { process: "without holders", keys: undefined },
    { process: "whose keys are on other masters", keys: ["b"] },
  ])(
    "the loss of a master causes no command and no timer in a process $process",
    async ({ keys }) => {
      const { supervisor, server, loseMaster } = await lockInCluster();
      if (keys) supervisor.watchServer!(vi.fn(), () => keys);
      loseMaster("a");
      await pass(1);
      expect([server.names, vi.getTimerCount()]).toEqual([[], 0]);
    },
  );

  it("a lost master gets one probe at a time, however many keys it has", async () => {
    const { supervisor, server, loseMaster } = await lockInCluster();
    const keys = Array.from({ length: 1_000 }, (_, index) => `lost:${index}`);
    supervisor.watchServer!(vi.fn(), () => keys);
    server.replies["PTTL"] = never;
    loseMaster("a");
    await pass(60_000);
    expect(server.names).toEqual(["PTTL"]);
  });

  it("the holders hear of a restarted master only when it accepts keys, and the search then ends", async () => {
    const { supervisor, server, place, loseMaster } = await lockInCluster();
    const listener = vi.fn();
    supervisor.watchServer!(listener, () => ["a", "b"]);
    server.replies["PTTL"] = new Error("CLUSTERDOWN The cluster is down");
    loseMaster("a");
    place("a", "host:1", startRun("restarted"));
    await pass(2_000);
    expect(listener).not.toHaveBeenCalled();
    server.replies["PTTL"] = 1;
    await pass(500);
    expect([listener.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
  });

  it("the search for a lost master ends with the last holder", async () => {
    const { supervisor, loseMaster } = await lockInCluster();
    const end = supervisor.watchServer!(vi.fn(), () => ["a"]);
    loseMaster("a");
    await pass(1_000);
    end();
    await pass(250);
    expect(vi.getTimerCount()).toBe(0);
  });
});

it("new locks wait for the holders from the end of a long loading, also in an idle process", async () => {
  const { lock, lose, reconnect } = await connectTo(startRun("old"));
  await lock();
  lose();
  const restarted = startRun("new", { loadedKeys: 1 });
  const endLoading = startLoading(restarted);
  await reconnect(restarted);
  await pass(60_000);
  endLoading();
  await pass(1_000);
  const leftMs = await lock();
  expect(leftMs).toBeGreaterThanOrEqual(HOLDERS_FIRST_MS - 1_000);
  expect(leftMs).toBeLessThanOrEqual(HOLDERS_FIRST_MS - 500);
});

it.each([
  { ageMs: 0, loadedKeys: 0, leftMs: HOLDERS_FIRST_MS },
  { ageMs: 4_000, loadedKeys: 0, leftMs: 0 },
  { ageMs: 4_000, loadedKeys: 1, leftMs: HOLDERS_FIRST_MS },
  { ageMs: 12_000, loadedKeys: 1, leftMs: 0 },
])(
  "after a long outage, a server that has loaded $loadedKeys keys and is $ageMs ms old abstains for $leftMs ms",
  async ({ leftMs, ...run }) => {
    const { client, lock, lose } = await connectTo(startRun("old"));
    await lock();
    lose();
    await pass(HOUR_MS);
    client.server = startRun("new", run);
    expect(await lock()).toBe(leftMs);
  },
);

it("a process that has never locked also waits for the holders after a long outage", async () => {
  const { lock, lose, reconnect } = await connectTo(startRun("old"));
  await pass(5_000);
  lose();
  await pass(60_000);
  await reconnect(startRun("new"));
  expect(await lock()).toBe(HOLDERS_FIRST_MS);
});
