import { expect, it } from "vitest";
import { late, only, slowReply } from "../../recording-node.ts";
import { heard } from "../../test-setup.ts";
import {
  acquireMany,
  createBeatingRedlock,
  createOrderedSetup,
  expectBacked,
  forgetCommands,
  INTERVAL_MS,
  readKeys,
  releaseAll,
  startBeating,
  untilBeat,
} from "./setup.ts";

it("a beat that is in flight does not undo the minimum hold of a release", async () => {
  const { setup, leases } = await startBeating(1, { minHoldMs: 8_000 });
  setup.node(0).fault = only("beat", late(setup.clock, 100));
  await untilBeat(setup);
  await releaseAll(setup, leases);
  await setup.clock.advance(8_001 - setup.clock.now);
  expect(setup.keys()).toEqual([]);
});

it("a release during a beat deletes the key, and is no loss", async () => {
  const { setup, redlock, leases } = await startBeating();
  const [errors, extended] = [heard(redlock, "error"), heard(redlock, "extended")];
  setup.node(0).fault = only("beat", slowReply(setup.clock, 100));
  await untilBeat(setup);
  expect(await setup.release(leases[0])).toBe("released");
  await setup.clock.advance(100);
  expect([errors.length, extended.length, setup.values("lock:0")]).toEqual([0, 2, [null]]);
  await releaseAll(setup, leases);
});

it("`extend` waits for the beat in flight, and later extensions use its TTL", async () => {
  const { setup, leases } = await startBeating();
  setup.node(0).fault = only("beat", slowReply(setup.clock, 100));
  await untilBeat(setup);
  const extended = leases[0].extend(30_000);
  await setup.clock.advance(99);
  expect(setup.sent("extend")).toEqual([]);
  await setup.run(extended);
  forgetCommands(setup);
  await setup.clock.advance(60_000);
  expect(setup.sent("beat").flatMap(readKeys)).not.toContain("lock:0");
  expect(leases[0].remainingMs()).toBeGreaterThan(19_000);
  expectBacked(setup, leases);
  await releaseAll(setup, leases);
});

it("beats do not shorten a lease that has got more time", async () => {
  const { setup, leases } = await startBeating();
  await setup.run(leases[0].extend({ addMs: 60_000 }));
  await setup.clock.advance(20_000);
  expect(leases[0].remainingMs()).toBeGreaterThan(49_000);
  expectBacked(setup, leases);
  await releaseAll(setup, leases);
});

it("no beat extends a lease that was handed over, and its receiver can restore it", async () => {
  const { setup, leases } = await startBeating();
  const handle = leases[0].handOver();
  await untilBeat(setup);
  expect(setup.sent("beat").flatMap(readKeys)).toEqual(["lock:1", "lock:2"]);
  const restored = await setup.run(setup.redlock().restore(handle));
  await releaseAll(setup, [restored, ...leases]);
});

it("the signal aborts exactly at maxHoldMs, and the keys expire at most a TTL later", async () => {
  const setup = createOrderedSetup();
  const redlock = createBeatingRedlock(setup, { maxHoldMs: 15_000 });
  heard(redlock, "lost");
  const signals = (await acquireMany(setup, redlock, 3)).map(({ signal }) => signal);
  await setup.clock.advance(14_999);
  expect(setup.sent("beat")).toHaveLength(3);
  expect(signals.map(({ aborted }) => aborted)).toEqual([false, false, false]);
  await setup.clock.advance(2);
  expect(signals.map(({ reason }) => reason)).toMatchObject(Array(3).fill({ code: "HOLD_LIMIT" }));
  await setup.clock.advance(10_000);
});

it("`close` waits for the beat in flight, and leaves no timer", async () => {
  const { setup, redlock } = await startBeating();
  setup.node(0).fault = only("beat", slowReply(setup.clock, 100));
  await untilBeat(setup);
  const closed = setup.watch(redlock.close({ graceMs: 0 }));
  await setup.clock.advance(99);
  expect(closed.state).toBe("pending");
  await setup.clock.advance(1);
  expect([closed.state, setup.clock.pendingTimers]).toEqual(["resolved", 0]);
  await setup.clock.advance(10_001);
});

it("beats go on while `close` waits for the leases", async () => {
  const { setup, redlock, leases } = await startBeating();
  const closed = redlock.close({ graceMs: 60_000, waitForLeases: true });
  await setup.clock.advance(4 * INTERVAL_MS);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([4, 0]);
  await releaseAll(setup, leases);
  await setup.run(closed);
});
