import { setTimeout as sleep } from "node:timers/promises";
import { QuorumUnreachableError, Redlock } from "redlatch";
import { type MemoryNode, memoryNode } from "redlatch/testing";
import { beforeEach, expect, it, vi } from "vitest";
import type { Job, Tick } from "../src/job.ts";
import { runTick } from "../src/run-tick.ts";

let nodes: MemoryNode[];
/** Every job that began. */
let started: string[];
const running = new AbortController().signal;

beforeEach(() => {
  nodes = [memoryNode(), memoryNode(), memoryNode()];
  started = [];
});

const createTick = (lastsMs: number): Tick => {
  return { jobName: "report", at: new Date(), until: new Date(Date.now() + lastsMs) };
};

/** Takes the tick as a replica of its own. */
function take(name: string, tick: Tick, job: Job, signal = running) {
  const unreachable: Error[] = [];
  const outcome = runTick(
    new Redlock(nodes, { owner: name }),
    tick,
    (...given) => {
      started.push(name);
      return job(...given);
    },
    signal,
    { lockTtlMs: 30_000, onUnreachable: (error) => unreachable.push(error) },
  );
  return { outcome, unreachable };
}

const work: Job = () => sleep(30);
const fail: Job = async () => {
  throw new Error("no disk space");
};
/** Ends only by its signal. */
const never: Job = (_, signal) => sleep(60_000, undefined, { signal });

it("a tick runs on one of the replicas that take it, and the others learn of it", async () => {
  const tick = createTick(5_000);
  const outcomes = ["one", "two", "three"].map((name) => take(name, tick, work).outcome);
  expect((await Promise.all(outcomes)).sort()).toEqual(["ran", "ran elsewhere", "ran elsewhere"]);
  expect(started).toHaveLength(1);
  expect(await take("late", tick, work).outcome).toBe("ran elsewhere");
});

it("a tick that failed is left to another replica", async () => {
  const tick = createTick(5_000);
  await expect(take("one", tick, fail).outcome).rejects.toThrow("no disk space");
  expect(await take("two", tick, work).outcome).toBe("ran");
  expect(started).toEqual(["one", "two"]);
});

it("a tick has failed, and is not repeated by its replica, if the job cannot reach the servers of another lock", async () => {
  const error = new QuorumUnreachableError(["another lock"], [], 1);
  const { outcome, unreachable } = take("one", createTick(5_000), () => Promise.reject(error));
  await expect(outcome).rejects.toBe(error);
  expect([started, unreachable]).toEqual([["one"], []]);
});

it("a tick that was interrupted is left to another replica", async () => {
  const tick = createTick(5_000);
  const stopping = new AbortController();
  const first = take("one", tick, never, stopping.signal).outcome;
  setTimeout(() => stopping.abort(new Error("shut down")), 50);
  await expect(first).rejects.toThrow();
  expect(await take("two", tick, work).outcome).toBe("ran");
});

it("a tick is over when the next one is due: its run is aborted, and waiting replicas give up", async () => {
  const tick = createTick(1_000);
  const first = take("one", tick, never).outcome;
  await expect(first).rejects.toThrow();
  expect(Date.now()).toBeGreaterThanOrEqual(tick.until.getTime() - 5);
  expect(await take("two", tick, work).outcome).toBe("given up");
  expect(started).toEqual(["one"]);
});

it("a tick is known to have run elsewhere if one of the two servers that know it dies", async () => {
  const tick = createTick(5_000);
  nodes[2]!.kill();
  expect(await take("one", tick, work).outcome).toBe("ran");
  nodes[2]!.restart();
  nodes[1]!.kill();
  expect(await take("two", tick, work).outcome).toBe("ran elsewhere");
  expect(started).toEqual(["one"]);
});

it("a tick is given up, and has not failed, if the time is up before any server answers", async () => {
  for (const node of nodes) node.hang();
  // Shorter than the timeout of a server.
  expect(await take("one", createTick(25), work).outcome).toBe("given up");
  expect(started).toEqual([]);
});

it("a tick waits for a quorum", async () => {
  nodes[0]!.kill();
  nodes[1]!.kill();
  const { outcome, unreachable } = take("one", createTick(5_000), work);
  setTimeout(() => nodes[1]!.restart(), 500);
  expect(await outcome).toBe("ran");
  expect(unreachable).toEqual([expect.objectContaining({ code: "QUORUM_UNREACHABLE" })]);
});

it("a tick is done, but not marked, if the quorum is lost during the run", async () => {
  const job: Job = async () => {
    nodes[0]!.kill();
    nodes[1]!.kill();
  };
  expect(await take("one", createTick(5_000), job).outcome).toBe("ran unmarked");
});

it("a tick is done, but not marked, if the servers lose its lock during the run", async () => {
  const job: Job = async () => {
    for (const node of nodes) node.flush();
  };
  expect(await take("one", createTick(5_000), job).outcome).toBe("ran unmarked");
  expect(started).toEqual(["one"]);
});

it("a tick is done, but not marked, if its lease expires while the servers still have the lock", async () => {
  using now = vi.spyOn(Date, "now");
  const job: Job = async () => void now.mockReturnValue(Date.now() + 60_000);
  expect(await take("one", createTick(5_000), job).outcome).toBe("ran unmarked");
});

it.each<[string, (redlock: Redlock, stopping: AbortController) => unknown]>([
  ["the replica shuts down", (_, stopping) => stopping.abort(new Error("shut down"))],
  ["the Redlock closes", (redlock) => void redlock.close()],
])("a tick is left to another replica if its job returns early because %s", async (_, stop) => {
  const redlock = new Redlock(nodes);
  const stopping = new AbortController();
  const job: Job = async (_, signal) => {
    stop(redlock, stopping);
    await expect.poll(() => signal.aborted).toBe(true);
  };
  const tick = createTick(30_000);
  const settings = { lockTtlMs: 30_000, onUnreachable() {} };
  await expect(runTick(redlock, tick, job, stopping.signal, settings)).rejects.toThrow(
    /shut down|was closed/,
  );
  expect(await take("two", tick, work).outcome).toBe("ran");
});
