import { expect, it, vi } from "vitest";
import { finish, useFakeTime } from "./fake-time.ts";
import { createServers } from "./memory-servers.ts";

useFakeTime();

const acquireLease = async () => (await createServers().acquire(5_000)).lease!;
const LOST = [[expect.objectContaining({ code: "LEASE_LOST" })]];

it("a lease reports its loss at its deadline, to the last listener only", async () => {
  const lease = await acquireLease();
  const [first, last] = [vi.fn(), vi.fn()];
  lease.watch(first);
  lease.watch(last);
  await vi.advanceTimersByTimeAsync(lease.deadline.monotonicMs - 1);
  expect(last).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(last.mock.calls).toEqual(LOST);
  expect(first).not.toHaveBeenCalled();
});

it("a listener hears of a loss that has happened before it came", async () => {
  const lease = await acquireLease();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(lease.remainingMs()).toBe(0);
  const onLoss = vi.fn();
  lease.watch(onLoss);
  expect(onLoss.mock.calls).toEqual(LOST);
});

it("a lease has a timer only while somebody watches it", async () => {
  const lease = await acquireLease();
  await finish(lease.extend(5_000));
  expect(vi.getTimerCount()).toBe(0);
  lease.watch(() => {});
  expect(vi.getTimerCount()).toBe(1);
  lease.watch(undefined);
  expect(vi.getTimerCount()).toBe(0);
});

it("the timer of a lease does not keep the process alive", async () => {
  const lease = await acquireLease();
  const setTimer = vi.spyOn(globalThis, "setTimeout");
  lease.watch(() => {});
  expect(setTimer.mock.results.map(({ value }) => value.hasRef())).toEqual([false]);
});

it("a released lease reports no loss", async () => {
  const holding = await createServers().acquire(5_000);
  const onLoss = vi.fn();
  holding.lease!.watch(onLoss);
  await finish(holding.release());
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onLoss).not.toHaveBeenCalled();
});

it("an extension restores the key on a server that has lost it", async () => {
  const { clients, acquire } = createServers();
  const holding = await acquire();
  clients[0].server.flush();
  await finish(holding.extend(10_000));
  expect(clients[0].get("a")).toBe(holding.value);
});

it("a lease that was let go leaves its keys, and restores none", async () => {
  const { clients, acquire } = createServers();
  const holding = await acquire();
  clients[0].server.flush();
  clients[0].delayMs = 100;
  await finish(holding.extend(10_000));
  holding.lease!.letGo();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(clients.map((client) => client.keys())).toEqual([[], ["a"], ["a"]]);
});
