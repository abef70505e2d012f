import { spawn } from "node:child_process";
import { EventEmitter } from "node:events";
import { expect, it, vi } from "vitest";
import { type HeldLock, runWhileHeld } from "../../src/supervision/run-while-held.ts";
import { startWatchdog } from "../../src/supervision/watchdog.ts";
import { captureTerminal } from "../capture.ts";
import { fakeCommand, observe } from "./fake-command.ts";
import { FakeMachine } from "./fake-machine.ts";

vi.mock("node:child_process");
vi.mock("node:timers/promises", () => import("./fake-timer-promises.ts"));
vi.mock("../../src/supervision/watchdog.ts");

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const DEADLINE = { monotonicMs: 1, wallMs: 2 };

/** Runs a command that ignores SIGTERM, with a grace time of a second, and --max-time 5s. */
async function run(given: Partial<HeldLock> = {}, interrupted?: AbortSignal) {
  const machine = new FakeMachine();
  fakeCommand(machine, { isDeaf: true });
  const watchdog = { tell: vi.fn(), dismiss: vi.fn() };
  vi.mocked(startWatchdog).mockReset().mockResolvedValue(watchdog);
  const events = new EventEmitter();
  const on = (name: string, listener: () => void) => {
    events.on(name, listener);
    return () => events.off(name, listener);
  };
  const lock: HeldLock = {
    name: "job",
    fencingToken: 7,
    followDeadline: (listener) => listener(DEADLINE),
    isHeld: () => true,
    findFailure: () => undefined,
    watch(stop) {
      events.on("ending", stop);
      return () => events.off("ending", stop);
    },
    ...given,
  };
  const environment = { REDLATCH_NODES: "redis://:s3cret@a", REDLATCH_FENCING_TOKEN: "3" };
  const terminal = captureTerminal(undefined, interrupted, environment);
  const settings = { words: ["job"], foreground: false, graceMs: 1_000, maxTimeMs: 5_000 };
  const connection = { redlock: { on }, source: "REDLATCH_NODES" } as never;
  const ended = observe(runWhileHeld(connection, lock, settings, terminal, { MORE: "yes" }));
  await pass(0);
  return { machine, watchdog, events, lock, terminal, ended };
}

const LOSS = { error: new Error("the lease was lost") };

it.each([
  [7, "7"],
  [undefined, undefined],
])(
  "a command learns its lock and the token %s, but not the servers or an outer token",
  async (fencingToken, text) => {
    await run({ fencingToken });
    expect(vi.mocked(spawn).mock.calls[0]?.[2].env).toEqual({
      MORE: "yes",
      REDLATCH_RESOURCE: "job",
      REDLATCH_FENCING_TOKEN: text,
      REDLATCH_NODES_FROM: "REDLATCH_NODES",
      REDLATCH_JOBS: expect.any(String),
    });
  },
);

it("the watchdog has the deadline before the command starts, and stays until it has ended", async () => {
  const { machine, watchdog } = await run();
  expect(watchdog.tell).toHaveBeenNthCalledWith(1, { deadline: DEADLINE });
  expect(watchdog.dismiss).not.toHaveBeenCalled();
  machine.end("command");
  await pass(10);
  expect(watchdog.dismiss).toHaveBeenCalledOnce();
});

it("a command that ends by itself gives its exit code, and leaves no timer or listener", async () => {
  const { machine, events, ended } = await run();
  machine.end("command", 3);
  await pass(10);
  expect(ended.result).toBe(3);
  expect([vi.getTimerCount(), events.eventNames()]).toEqual([0, []]);
});

it("no command starts under a lock that was lost while the watchdog started", async () => {
  const { machine, watchdog, ended } = await run({ isHeld: () => false });
  expect(ended.result).toMatchObject({
    exitCode: 70,
    message: 'the lock on "job" was lost before the command began',
  });
  expect(machine.running).toEqual([]);
  expect(watchdog.dismiss).toHaveBeenCalledOnce();
});

it("no command starts after Ctrl-C", async () => {
  const reason = new Error("stopped by SIGINT");
  const { machine, ended } = await run({}, AbortSignal.abort(reason));
  expect([ended.result, machine.running]).toEqual([reason, []]);
});

it("a lock that is about to end stops the command in time, and the error says why", async () => {
  const cause = new Error("no quorum");
  const { machine, events, ended } = await run({ findFailure: () => cause });
  events.emit("ending", 700);
  await pass(1_000);
  expect(machine.signals).toEqual(["command SIGTERM at 0", "command SIGKILL at 600"]);
  expect(ended.result).toMatchObject({
    exitCode: 70,
    message: expect.stringMatching(
      /in time: stopped the command\. The last extension failed: no quorum$/,
    ),
    cause,
  });
});

it("at --max-time, a command has the grace time", async () => {
  const { machine, ended } = await run();
  await pass(7_000);
  expect(machine.signals).toEqual(["command SIGTERM at 5000", "command SIGKILL at 5900"]);
  expect(ended.result).toMatchObject({ exitCode: 124 });
});

it("a loss after --max-time kills the command at once, and the first reason counts", async () => {
  const { machine, events, ended } = await run();
  await pass(5_200);
  events.emit("lost", LOSS);
  await pass(100);
  expect(machine.signals.at(-1)).toBe("command SIGKILL at 5200");
  expect(ended.result).toMatchObject({ exitCode: 124 });
});

it("a loss that only the clocks show after the command counts, too", async () => {
  const { machine, events, lock, ended } = await run();
  lock.isHeld = () => !events.emit("lost", LOSS);
  machine.end("command", null, "SIGKILL");
  await pass(10);
  expect(ended.result).toMatchObject({ exitCode: 70, cause: LOSS.error });
});

it("redlatch warns if its watchdog is killed", async () => {
  const { terminal } = await run();
  vi.mocked(startWatchdog).mock.calls[0]![0]();
  expect(terminal.err.text).toContain("the watchdog was killed");
});
