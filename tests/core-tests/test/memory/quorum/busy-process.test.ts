import { expect, it } from "vitest";
import { fenceKey } from "../../../../../packages/core/test/scripts.ts";
import { type Fault, late, lost, only, unread } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/** Commands that leave only when the process comes to its sockets, and are answered 30 ms later. */
function unsent(setup: TestSetup) {
  const commands: (() => void)[] = [];
  const fault: Fault = async (sent, execute) => {
    await new Promise<void>((resolve) => commands.push(resolve));
    return late(setup.clock, 30)(sent, execute);
  };
  return { fault, write: () => commands.splice(0).forEach((command) => void command()) };
}

/** The process does nothing but compute for so long; then its event loop runs timers first, as loops do. */
function compute(setup: TestSetup, ms: number): void {
  setup.clock.freeze(ms);
  while ((setup.clock.nextTimerAtMs ?? Infinity) < setup.clock.now) setup.clock.runNext();
}

it("a process that was busy for longer than a node's timeout extends its lease with replies that arrived meanwhile", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 9_000 });
  const lease = await setup.run(redlock.acquire("a"));
  const [extended, failed] = [heard(redlock, "extended"), heard(redlock, "nodeFailed")];
  const sockets = unread();
  for (const node of setup.nodes) node.fault = only("extend", sockets.fault);
  await setup.clock.advance(3_000);
  compute(setup, 2_000);
  sockets.read();
  await setup.clock.settle();
  expect(extended).toHaveLength(1);
  await setup.clock.advance(0);
  expect(failed).toEqual([]);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(lease);
});

it("a process that was busy for longer than a node's timeout gets its lock with replies that arrived meanwhile", async () => {
  const setup = createSetup();
  const sockets = unread();
  for (const node of setup.nodes) node.fault = only("acquire", sockets.fault);
  const trying = setup.watch(setup.redlock().tryAcquire("a"));
  await setup.clock.settle();
  compute(setup, 2_000);
  sockets.read();
  await setup.clock.settle();
  expect(trying.value?.remainingMs()).toBe(7_898);
  await setup.release(trying.value);
});

it.each([600, 5_000])(
  "a call gets its lock if its command leaves only after a task of %i ms",
  async (taskMs) => {
    const setup = createSetup(1);
    const sockets = unsent(setup);
    setup.node(0).fault = only("acquire", sockets.fault);
    const trying = setup.redlock().tryAcquire("a");
    await setup.clock.settle();
    compute(setup, taskMs);
    sockets.write();
    const lease = await setup.run(trying);
    expect(lease?.isHeld()).toBe(true);
    await setup.release(lease);
  },
);

it("a call gets its lock if the command that stores its fencing token leaves only after a long task", async () => {
  const setup = createSetup(1);
  // A fence that is ahead of the clock makes a second round necessary.
  const aheadUs = (setup.clock.wallMs() + 1_000) * 1_000;
  setup.node(0).memory.execute(["SET", fenceKey("lock:a"), String(aheadUs)]);
  const sockets = unsent(setup);
  setup.node(0).fault = only("extend", sockets.fault);
  const trying = setup.redlock({ fencing: true }).tryAcquire("a");
  await setup.clock.settle();
  expect(setup.sent("extend")).toHaveLength(1);
  compute(setup, 600);
  sockets.write();
  const lease = await setup.run(trying);
  expect(lease?.fencingToken).toBeGreaterThan(aheadUs);
  await setup.release(lease);
});

it("a release is confirmed if its command leaves only after a long task", async () => {
  const setup = createSetup(1);
  const lease = await setup.run(setup.redlock().acquire("a"));
  const sockets = unsent(setup);
  setup.node(0).fault = sockets.fault;
  const releasing = lease.release();
  await setup.clock.settle();
  compute(setup, 600);
  sockets.write();
  expect(await setup.run(releasing)).toBe("released");
});

it("a process that was busy learns half a timeout later that no node answers", async () => {
  const setup = createSetup();
  for (const { memory } of setup.nodes) memory.hang();
  const trying = setup.redlock({ nodeTimeoutMs: 500 }).tryAcquire("a");
  await setup.clock.settle();
  compute(setup, 2_000);
  expect(await setup.failure(trying)).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(setup.clock.now).toBe(2_250);
  for (const { memory } of setup.nodes) memory.resume();
});

it("the time for which a process was busy counts against a try's wait for a stall", async () => {
  const setup = createSetup();
  for (const { memory } of setup.nodes) memory.hang();
  const trying = setup.redlock().tryAcquire("a");
  await setup.clock.settle();
  compute(setup, 2_000);
  expect(await setup.failure(trying)).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(setup.clock.now).toBe(2_250);
  for (const { memory } of setup.nodes) memory.resume();
});

it("an unanswered extension times out as soon as a long task is over, so that time is left for another", async () => {
  const setup = createSetup(1);
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(0).fault = only("extend", lost);
  const extending = lease.extend();
  await setup.clock.settle();
  compute(setup, 2_000);
  expect(await setup.failure(extending)).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(setup.clock.now).toBe(2_000);
  await setup.release(lease);
});
