import { expect, it } from "vitest";
import { FakeServer } from "./fake-driver.ts";
import { connectTo, connectToCluster, HOUR_MS, startRun } from "./fake-runs.ts";
import { pass, useFakeTime } from "./fake-time.ts";
import { LOADING, WRONGPASS } from "./supervise.ts";

// A process that has seen an outage before it has read any server, on fake time.

useFakeTime();

const HOLDERS_FIRST_MS = 2_000;
const CLUSTERDOWN = "CLUSTERDOWN The cluster is down";

const startRefused = (message = "connect ECONNREFUSED") =>
  connectTo(Object.assign(new FakeServer(), { refusal: new Error(message) }));

/** Has a server reject these commands, until the returned function is called. */
function reject(server: FakeServer, message: string, names = ["EVAL", "EVALSHA"]) {
  const { replies } = server;
  const errors = names.map((name) => [name, new Error(message)]);
  server.replies = { ...replies, ...Object.fromEntries(errors) };
  return () => {
    server.replies = replies;
  };
}

it.each([
  { ageMs: 0, loadedKeys: 0, leftMs: HOLDERS_FIRST_MS },
  { ageMs: 3_000, loadedKeys: 0, leftMs: 0 },
  { ageMs: 3_000, loadedKeys: 1, leftMs: HOLDERS_FIRST_MS },
  { ageMs: 11_000, loadedKeys: 1, leftMs: 0 },
])(
  "after a refused connection, a server that has loaded $loadedKeys keys and is $ageMs ms old abstains for $leftMs ms",
  async ({ leftMs, ...run }) => {
    const { lock, reconnect } = await startRefused();
    await reconnect(startRun("first", run));
    expect(await lock()).toBe(leftMs);
    await pass(leftMs);
    expect(await lock()).toBe(0);
  },
);

it("a refused login is no outage, and neither is a client that its user has closed", async () => {
  const { attempt, reconnect, supervisor } = await startRefused(WRONGPASS);
  await reconnect(startRun("first"));
  supervisor.close();
  await reconnect();
  expect(await attempt("a")).toBe(1);
});

it("after a refused connection, a server that refuses INFO grants locks", async () => {
  const { lock, reconnect } = await startRefused();
  const server = startRun("first");
  server.replies["EVAL"] = "";
  await reconnect(server);
  expect(await lock()).toBe(0);
});

it("a process whose only attempt got LOADING finds out when the loading ends", async () => {
  const server = startRun("first", { loadedKeys: 1 });
  const endLoading = reject(server, LOADING);
  const { lock } = await connectTo(server);
  await lock();
  await pass(60_100);
  endLoading();
  await pass(1_150);
  expect(await lock()).toBe(1_000);
});

it("a connection that has failed with LOADING shows that an old server has just become ready", async () => {
  const { lock, reconnect } = await startRefused(LOADING);
  await reconnect(startRun("first", { ageMs: 60_000, loadedKeys: 1 }));
  expect(await lock()).toBe(HOLDERS_FIRST_MS);
});

it.each([
  { ageMs: 0, leftMs: HOLDERS_FIRST_MS },
  { ageMs: HOUR_MS, leftMs: 0 },
])(
  "a master that was $ageMs ms old when its Cluster was down for long abstains for $leftMs ms afterwards",
  async ({ ageMs, leftMs }) => {
    const { lock, place } = await connectToCluster();
    const master = startRun("first", { ageMs });
    const endOutage = reject(master, CLUSTERDOWN, ["EVALSHA"]);
    place("a", "host:1", master);
    for (let count = 0; count < 20; count++) {
      expect(await lock()).toMatchObject({ message: CLUSTERDOWN });
      await pass(1_000);
    }
    endOutage();
    expect(await lock()).toBe(leftMs);
  },
);

it("the failure of one master does not pause the first lock on another new one", async () => {
  const { lock, place } = await connectToCluster();
  const failing = startRun("first");
  const endLoading = reject(failing, LOADING);
  place("a", "host:1", failing);
  place("b", "host:2", startRun("second"));
  await lock("a");
  endLoading();
  expect(await lock("a")).toBeGreaterThanOrEqual(HOLDERS_FIRST_MS);
  expect(await lock("b")).toBe(0);
});

it("an error of the user's client counts only while there is no connection for locks", async () => {
  const [connected, disconnected] = [
    await connectTo(startRun("a")),
    await connectTo(startRun("b")),
  ];
  disconnected.supervisor.close();
  for (const { supervisor } of [connected, disconnected])
    supervisor.noteFailedConnection(new Error("connect ECONNREFUSED"));
  expect([await connected.lock(), await disconnected.lock()]).toEqual([0, HOLDERS_FIRST_MS]);
});

it("a command that the server rejects in the greeting of the user's client is no outage", async () => {
  const { supervisor, attempt } = await connectTo(startRun("first"));
  supervisor.close();
  supervisor.noteFailedConnection(new Error("ERR unknown command 'himport'"));
  expect(await attempt("a")).toBe(1);
});

it("behind the Cluster client of a custom driver, the time for holders begins when the master accepts keys", async () => {
  const master = startRun("first", { mode: "cluster" });
  const endOutage = reject(master, "An error was signalled by the server - ClusterDown: down");
  const { lock } = await connectTo(master, { hasSeveralMasters: true });
  await lock();
  await pass(3_000);
  endOutage();
  expect(await lock()).toBe(HOLDERS_FIRST_MS);
});
