import { forget, once } from "@redlatch/core";
import { expect, it } from "vitest";
import { first, late, lost, mute, pause, slowReply } from "../recording-node.ts";
import {
  forgetCommands,
  kindsAt,
  LIMIT_MS,
  RATION,
  suspecting,
  useUpRation,
} from "../suspicion.ts";
import { createSetup, heard } from "../test-setup.ts";

/** Returns a client that still suspects its first node, which now answers 10 ms after the others. */
async function recover() {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const node = setup.node(0);
  node.fault = slowReply(setup.clock, 10);
  return { setup, redlock, node };
}

it("a recovered node gets all locks of the first burst after an idle time, and no other command", async () => {
  const { setup, redlock } = await recover();
  const calls = ["a", "b", "c"].map((name) => redlock.acquire(name, { autoExtend: false }));
  const leases = await setup.run(Promise.all(calls));
  expect(setup.keys()).toHaveLength(9);
  await setup.clock.advance(5_000);
  expect(kindsAt(setup, 0)).toEqual(["acquire", "acquire", "acquire"]);
  for (const lease of leases) await setup.release(lease);
});

it("the answer of a recovered node ends its suspicion, although nobody has waited for it", async () => {
  const { setup, redlock } = await recover();
  const [recovered, failed] = [heard(redlock, "nodeRecovered"), heard(redlock, "nodeFailed")];
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(10);
  expect(recovered).toEqual([{ node: "node-1" }]);
  expect(lease.votes[0]).toMatchObject({ node: "node-1", outcome: "granted" });
  await setup.release(lease);

  forgetCommands(setup);
  for (let cycle = 0; cycle < 2 * RATION; cycle++) await setup.run(redlock.using("a", () => {}));
  expect(kindsAt(setup, 0).filter((kind) => kind === "acquire")).toHaveLength(2 * RATION);
  expect(failed).toEqual([]);
});

it("a recovered node gets the lock if it answers late that it does not know the script", async () => {
  const { setup, redlock, node } = await recover();
  node.memory.flushScripts();
  node.fault = first(1, late(setup.clock, 500));
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(500);
  expect(setup.keys()).toHaveLength(3);
  await setup.release(lease);
});

it("a recovered node gets the keys that stay for minHoldMs, even if the work has ended before its answer", async () => {
  const { setup, redlock } = await recover();
  await setup.run(redlock.using("a", { minHoldMs: 5_000 }, () => {}));
  await setup.clock.advance(4_900);
  expect(setup.keys()).toHaveLength(3);
  await setup.clock.advance(200);
});

it("a recovered node gets the result of once, even if the work has ended before its answer", async () => {
  const { setup, redlock } = await recover();
  await setup.run(once(redlock, "a", { keepMs: 1_000 }, () => "paid"));
  await setup.clock.advance(100);
  expect(setup.keys()).toEqual(Array(3).fill(expect.stringContaining("paid")));
  await setup.clock.advance(10_000);
});

it("no caller gets a result of once that only a recovered node has accepted", async () => {
  const { setup, redlock, node } = await recover();
  const work = async () => {
    node.fault = lost;
    for (const { memory } of setup.nodes) memory.execute(["DEL", "lock:once:a"]);
    await forget(setup.redlock({ nodeTimeoutMs: LIMIT_MS }), "a");
    node.fault = undefined;
    return "stale";
  };
  const error = await setup.failure(once(redlock, "a", { keepMs: 1_000 }, work));
  expect(error).toMatchObject({ code: "RESULT_NOT_STORED" });
  setup.node(1).fault = lost;
  const { value } = await setup.run(once(redlock, "a", { keepMs: 1_000 }, () => "new"));
  expect(value).toBe("new");
  await setup.clock.advance(2 * 86_400_000);
});

it("a lease that has not reached a recovered node gets there at its next extension", async () => {
  const { setup, redlock, node } = await recover();
  node.fault = lost;
  await useUpRation(setup, redlock);
  const lease = await setup.run(redlock.acquire("a", { autoExtend: false }));
  node.fault = slowReply(setup.clock, 10);
  await setup.clock.advance(5_000);
  expect(kindsAt(setup, 0)).toEqual([]);
  await setup.run(lease.extend());
  await setup.clock.advance(20);
  expect(setup.values()).toEqual(Array(3).fill(lease.token));
  await setup.release(lease);
});

it("a recovered node does not get the key of a lock that somebody else has removed", async () => {
  const { setup, redlock, node } = await recover();
  node.fault = lost;
  await setup.run(redlock.acquire("a", { autoExtend: false }));
  await setup.run(setup.redlock({ nodeTimeoutMs: LIMIT_MS }).forceRelease("a"));
  node.fault = undefined;
  await setup.run(redlock.using("b", () => {}));
  await setup.clock.advance(5_000);
  expect(setup.values()).toEqual([null, null, null]);
});

it("a holder learns of a rival that has won with a recovered node and a restarted one", async () => {
  const { setup, redlock, node } = await recover();
  node.fault = lost;
  const lease = await setup.run(redlock.acquire("a", { autoExtend: false }));
  node.fault = undefined;
  setup.node(1).memory.execute(["DEL", "lock:a"]);
  await setup.run(setup.redlock().using("a", () => {}));
  await setup.run(redlock.using("b", () => {}));
  await setup.clock.advance(2_000);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
});

it("a recovered node gets the extensions of many leases when they are due, and not in a burst", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000, nodeTimeoutMs: LIMIT_MS });
  const leases = [];
  for (let room = 0; room < 100; room++) {
    leases.push(await setup.run(redlock.acquire(`room:${room}`)));
    await setup.clock.advance(10);
  }
  setup.node(0).fault = lost;
  await setup.clock.advance(4_000);
  forgetCommands(setup);
  setup.node(0).fault = undefined;
  await setup.clock.advance(2_100);

  expect(setup.keys()).toHaveLength(300);
  const timesMs = setup.node(0).sent.map(({ atMs }) => atMs);
  const bursts = timesMs.map((ms) => timesMs.filter((other) => other === ms).length);
  expect(Math.max(...bursts)).toBeLessThan(10);
  for (const lease of leases) await setup.release(lease);
});

it("a late grant of a recovered node is released again, because its driver may have dropped the release", async () => {
  const { setup, redlock, node } = await recover();
  Object.assign(node, { ordered: true });
  // The driver has written the attempt. It still queues the release, and drops it when its signal aborts.
  node.fault = first(2, async ({ kind, options }, execute) => {
    await pause(setup.clock, 1_000);
    return kind === "release" && options.signal.aborted ? new Promise(() => {}) : execute();
  });
  await setup.run(redlock.using("a", () => {}));
  await setup.clock.advance(1_000);
  expect(kindsAt(setup, 0)).toEqual(["acquire", "release", "release"]);
  expect(setup.values()).toEqual([null, null, null]);
});

it("a lost release is repeated on a recovered node once that has answered any command", async () => {
  const { setup, redlock, node } = await recover();
  node.fault = (sent, execute) => (sent.kind === "acquire" ? mute : lost)(sent, execute);
  await setup.run(redlock.using("a", () => {}));
  node.fault = undefined;
  await setup.clock.advance(1_000);
  expect(setup.values()[0]).not.toBeNull();
  await setup.run(redlock.using("b", () => {}));
  await setup.clock.advance(1_000);
  expect(setup.values()).toEqual([null, null, null]);
});

it.each([
  { when: "before its last confirmed TTL ends", pauseMs: 100 },
  { when: "after its last confirmed TTL", pauseMs: 15_000 },
])("a recovered node gets the next extension $when", async ({ pauseMs }) => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ nodeTimeoutMs: LIMIT_MS });
  const lease = await setup.run(redlock.acquire("a", { autoExtend: false }));
  setup.node(0).fault = first(3, mute);
  for (let timeouts = 0; timeouts < 3; timeouts++) await setup.run(lease.extend(20_000));
  await setup.clock.advance(pauseMs);
  await setup.run(lease.extend(60_000));
  await setup.clock.advance(55_000);
  expect(setup.keys()).toHaveLength(3);
  await setup.release(lease);
});

it("the early denial of one recovered node does not cost an attempt the grant of another", async () => {
  const setup = createSetup(5);
  const redlock = await suspecting(setup, [0, 1]);
  setup.occupy([0]);
  setup.node(0).fault = undefined;
  setup.node(1).fault = slowReply(setup.clock, 10);
  setup.node(4).fault = slowReply(setup.clock, 20);
  const lease = await setup.run(redlock.acquire("a", { waitMs: 0 }));
  expect(lease.votes.map(({ node }) => node)).toEqual(["node-1", "node-2", "node-3", "node-4"]);
  await setup.clock.advance(20);
  await setup.release(lease);
});

it("a recovered node does not count as failed when a command from its outage is aborted", async () => {
  const { setup, redlock, node } = await recover();
  const failures = heard(redlock, "nodeFailed");
  node.fault = ({ options: { signal } }) =>
    new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  await setup.run(redlock.using("a", () => {}));
  node.fault = undefined;
  await setup.run(redlock.using("b", () => {}));
  await setup.clock.advance(11_000);
  expect(failures).toEqual([]);
});
