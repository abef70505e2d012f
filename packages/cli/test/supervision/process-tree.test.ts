import { expect, it, vi } from "vitest";
import { JobMembers } from "../../src/supervision/job-members.ts";
import { ProcessTree } from "../../src/supervision/process-tree.ts";
import { observe } from "./fake-command.ts";
import { FakeMachine, type Traits } from "./fake-machine.ts";

vi.mock("node:timers/promises", () => import("./fake-timer-promises.ts"));

function startJob(traits: Traits = {}) {
  const machine = new FakeMachine();
  const pid = machine.start("command", "redlatch", { leads: "session", ...traits });
  return { machine, tree: new ProcessTree(new JobMembers({ mark: "mark", pid })) };
}

it("a job that ends on SIGTERM gets no SIGKILL, and is not waited for any longer", async () => {
  const { machine, tree } = startJob();
  const terminated = observe(tree.terminate(5_000));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(machine.signals).toEqual(["command SIGTERM at 0"]);
  expect(terminated.atMs).toBe(0);
});

it("a step that outlives SIGTERM and its parent is killed after the grace time", async () => {
  const { machine, tree } = startJob();
  machine.start("step", "command", { leads: "session", isDeaf: true });
  await vi.advanceTimersByTimeAsync(7_000);
  tree.terminate(5_000);
  await vi.advanceTimersByTimeAsync(4_999);
  expect(machine.running).toEqual(["step"]);
  await vi.advanceTimersByTimeAsync(201);
  expect(machine.running).toEqual([]);
});

it("a job is paused while the table is read to kill it", async () => {
  const { machine, tree } = startJob();
  const paused: string[][] = [];
  machine.afterReading = () => paused.push([...machine.paused]);
  tree.kill();
  expect(paused).toEqual([["command"]]);
});

it("processes that start while a job is killed are killed, too", async () => {
  const { machine, tree } = startJob();
  machine.start("step", "command", { leads: "session" });
  machine.afterReading = () => {
    machine.afterReading = () => {};
    machine.start("in the command's group", "command");
    machine.start("in the step's group", "step");
    machine.start("in a new group", "step", { leads: "group" });
  };
  const killed = observe(tree.kill());
  expect(machine.running).toEqual(["in a new group"]);
  await vi.advanceTimersByTimeAsync(10);
  expect(machine.running).toEqual([]);
  expect(killed.atMs).toBeLessThan(10);
});

it("killing gives up after a second on a process of another user, and kills the others", async () => {
  const { machine, tree } = startJob({ isForeign: true });
  machine.start("step", "command");
  const killed = observe(tree.kill());
  await vi.advanceTimersByTimeAsync(2_000);
  expect(killed).toEqual({ result: undefined, atMs: 1_000 });
  expect(machine.running).toEqual(["command"]);
});

it("a job has not ended if the first reading has missed a process, which then goes on", async () => {
  const { machine, tree } = startJob();
  const { pid } = machine.get("command");
  machine.end("command");
  const paused: string[][] = [];
  machine.afterReading = () => {
    machine.afterReading = () => paused.push([...machine.paused]);
    machine.start("missed", "init", { leads: "session", pid });
  };
  expect(await tree.endsWhile(() => false)).toBe(false);
  expect(paused).toEqual([["missed"]]);
  expect(machine.paused.size).toBe(0);
});

it.each([
  [10, 20],
  [60_000, 200],
])(
  "the end of a job after %i ms is noticed within %i ms, with few readings",
  async (runMs, lateMs) => {
    const { machine, tree } = startJob();
    let readings = 0;
    machine.afterReading = () => readings++;
    const ended = observe(tree.endsWhile(() => true));
    await vi.advanceTimersByTimeAsync(runMs);
    machine.end("command");
    await vi.advanceTimersByTimeAsync(lateMs);
    expect(ended.result).toBe(true);
    expect(readings).toBeLessThan(5 + runMs / 150);
  },
);
