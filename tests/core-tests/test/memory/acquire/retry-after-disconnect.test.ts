import { Semaphore } from "@redlatch/core";
import { expect, it, onTestFinished, vi } from "vitest";
import { type Fault, first, late, only, refused, slowReply } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const lostConnection = () =>
  Promise.reject(Object.assign(new Error("the connection was closed"), { isConnectionLost: true }));

/** The command has run, and its answer is lost with the connection. */
const interrupted: Fault = (_, execute) => execute().then(lostConnection);

/** Gives each node its own copy of a fault. */
function onAllNodes(setup: TestSetup, create: () => Fault): void {
  for (const node of setup.nodes) node.fault = create();
}

const tokensSent = (setup: TestSetup) =>
  setup
    .node(0)
    .sent.filter(({ kind }) => kind === "acquire")
    .map(({ command }) => command.find((part) => /^t\d+$/.test(part)));

it.each([1, 3])(
  "tryAcquire attempts again with a new token if %i nodes lose their connections",
  async (nodes) => {
    const setup = createSetup(nodes);
    onAllNodes(setup, () => only("acquire", first(1, interrupted)));
    const lease = await setup.run(setup.redlock().tryAcquire("a"));
    expect(tokensSent(setup)).toEqual(["t1", "t2"]);
    expect(setup.values()).toEqual(Array(nodes).fill("t2"));
    await setup.release(lease);
  },
);

it("a waiting call does not pause after it has lost its connection", async () => {
  const setup = createSetup(1);
  onAllNodes(setup, () => only("acquire", first(1, interrupted)));
  const lease = await setup.run(setup.redlock().acquire("a"));
  expect(setup.sent("acquire").map(({ atMs }) => atMs - setup.sent()[0]!.atMs)).toEqual([0, 0]);
  await setup.release(lease);
});

it("tryAcquire still finds the real holder after it has lost its connection", async () => {
  const setup = createSetup(1);
  setup.occupy([0]);
  onAllNodes(setup, () => only("acquire", first(1, interrupted)));
  expect(await setup.run(setup.redlock().tryAcquire("a"))).toBeNull();
});

it.each([1, 3])(
  "tryAcquire gets the lock at its third attempt if %i nodes lose their connections twice",
  async (nodes) => {
    const setup = createSetup(nodes);
    onAllNodes(setup, () => only("acquire", first(2, interrupted)));
    const lease = await setup.run(setup.redlock().tryAcquire("a"));
    expect(setup.values()).toEqual(Array(nodes).fill("t3"));
    await setup.release(lease);
  },
);

it("an undo that loses its connection and then finds no key does not cost an attempt", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = first(2, lostConnection);
  await setup.release(await setup.run(setup.redlock().tryAcquire("a")));
  expect(tokensSent(setup)).toEqual(["t1", "t2"]);
});

it("tryUsing does not skip its work if its third attempt meets the key of its first", async () => {
  const setup = createSetup(1);
  const faults = [interrupted, lostConnection, lostConnection];
  setup.node(0).fault = (sent, execute) => (faults.shift() ?? execute)(sent, execute);
  const error = await setup.failure(setup.redlock().tryUsing("a", () => {}));
  expect(error).toMatchObject({ message: expect.stringContaining("could not be released yet") });
  await setup.clock.advance(1_000);
});

it("tryAcquire fails if it loses its connection a third time", async () => {
  const setup = createSetup(1);
  onAllNodes(setup, () => only("acquire", interrupted));
  const error = await setup.failure(setup.redlock().tryAcquire("a"));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(tokensSent(setup)).toEqual(["t1", "t2", "t3"]);
});

it("tryAcquire does not attempt again after one nodeTimeoutMs", async () => {
  const setup = createSetup(1);
  const slow = late(setup.clock, 300);
  setup.node(0).fault = only("acquire", (sent) => slow(sent, lostConnection));
  await setup.failure(setup.redlock({ nodeTimeoutMs: 500 }).tryAcquire("a"));
  expect(tokensSent(setup)).toEqual(["t1", "t2"]);
});

it("in a Worker, tryAcquire fails if it loses its connection a second time", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const setup = createSetup(1);
  onAllNodes(setup, () => only("acquire", interrupted));
  const error = await setup.failure(setup.redlock().tryAcquire("a"));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(tokensSent(setup)).toEqual(["t1", "t2"]);
});

it("a call with waitMs 0 makes one attempt, even if it loses its connection", async () => {
  const setup = createSetup(1);
  onAllNodes(setup, () => only("acquire", first(1, interrupted)));
  await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect(tokensSent(setup)).toEqual(["t1"]);
});

it("tryAcquire does not attempt again if a majority is down anyway", async () => {
  const setup = createSetup(3);
  onAllNodes(setup, () => refused);
  setup.node(0).fault = only("acquire", interrupted);
  await setup.failure(setup.redlock().tryAcquire("a"));
  expect(tokensSent(setup)).toEqual(["t1"]);
});

it("the second attempt waits for a slow undo, even on a node that keeps the order", async () => {
  const setup = createSetup(1);
  const faults = { acquire: first(1, interrupted), release: late(setup.clock, 50) };
  Object.assign(setup.node(0), { ordered: true }).fault = (sent, execute) =>
    (faults[sent.kind as "acquire"] ?? execute)(sent, execute);
  await setup.release(await setup.run(setup.redlock().tryAcquire("a")));
});

it("a semaphore does not seem full because of a permit whose undo has failed", async () => {
  const setup = createSetup(1);
  const semaphore = new Semaphore(setup.redlock(), "s", 2);
  const other = await setup.run(new Semaphore(setup.redlock(), "s", 2).acquire());
  const faults = [interrupted, refused];
  setup.node(0).fault = (sent, execute) => (faults.shift() ?? execute)(sent, execute);
  const error = await setup.failure(semaphore.tryAcquire());
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  await setup.clock.advance(1_000);
  await setup.release(other);
});

it("a key of the first attempt that arrives after its undo does not count as a holder", async () => {
  const setup = createSetup(1);
  let arrive: (() => Promise<unknown>) | undefined;
  setup.node(0).fault = only("acquire", (_, execute) => {
    if (arrive) return arrive().then(execute);
    arrive = execute;
    return lostConnection();
  });
  const error = await setup.failure(setup.redlock().tryUsing("a", () => {}));
  expect(error).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    message: expect.stringContaining("could not be released yet"),
  });
  await setup.clock.advance(1_000);
});

it("extend, inspect and restore each survive one lost connection", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const afterLoss = <Value>(call: () => Promise<Value>): Promise<Value> => {
    setup.node(0).fault = first(1, interrupted);
    return setup.run(call());
  };
  await afterLoss(() => lease.extend());
  expect(await afterLoss(() => redlock.inspect("a"))).toMatchObject({ verdict: "held" });
  await setup.release(await afterLoss(() => redlock.restore(lease.handOver())));
});

it("a release whose connection was lost is sent once more at once", async () => {
  const setup = createSetup(1);
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(0).fault = first(1, lostConnection);
  expect(await setup.release(lease)).toBe("released");
});

it("a release that may have run twice does not report a loss", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  Object.assign(setup.node(0), { ordered: true }).fault = first(1, interrupted);
  expect([await setup.release(lease), losses]).toEqual(["unreachable", []]);
});

it("tryUsing does not skip its work because of an earlier lease whose release has failed", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  setup.node(0).fault = only("release", first(1, refused));
  await setup.run(redlock.using("a", () => {}));
  const error = await setup.failure(redlock.tryUsing("a", () => {}));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  await setup.clock.advance(1_000);
  expect(await setup.run(redlock.tryUsing("a", () => {}))).toMatchObject({ ran: true });
});

it("tryUsing does not skip its work if the key that refused it is released before it gets the answer", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  setup.node(0).fault = only("release", first(1, refused));
  await setup.run(redlock.using("a", () => {}));
  await setup.clock.advance(400);
  setup.node(0).fault = only("acquire", slowReply(setup.clock, 200));
  const error = await setup.failure(redlock.tryUsing("a", () => {}));
  expect(error).toMatchObject({ message: expect.stringContaining("could not be released yet") });
});

it("keys that stay for minHoldMs count as held, even if their release has failed", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock({ minHoldMs: 2_000 });
  setup.node(0).fault = only("release", first(1, refused));
  await setup.run(redlock.using("a", () => {}));
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
  await setup.clock.advance(2_001);
});

it("a grant that arrives after the answer to its undo is released at once, even on a node that keeps the order", async () => {
  const setup = createSetup(1);
  Object.assign(setup.node(0), { ordered: true }).fault = only("acquire", late(setup.clock, 600));
  await setup.failure(setup.redlock({ nodeTimeoutMs: 500 }).tryAcquire("a"));
  await setup.clock.advance(150);
  expect(setup.sent("release")).toHaveLength(2);
  expect(setup.values()).toEqual([null]);
});

it("an attempt whose commands have run but do not count is undone by a single release", async () => {
  const setup = createSetup(1);
  const unconfirmed = Object.assign(new Error("no replica has it"), { hasRun: true });
  setup.node(0).fault = (_, execute) => execute().then(() => Promise.reject(unconfirmed));
  await setup.failure(setup.redlock().tryAcquire("a"));
  await setup.clock.advance(10_000);
  expect(setup.sent("release")).toHaveLength(1);
});
