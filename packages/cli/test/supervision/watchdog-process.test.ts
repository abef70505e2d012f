import { EventEmitter } from "node:events";
import { expect, it, vi } from "vitest";
import { runWatchdog, type WatchdogMessage } from "../../src/supervision/watchdog-process.ts";
import { FakeMachine } from "./fake-machine.ts";

vi.mock("node:timers/promises", () => import("./fake-timer-promises.ts"));

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** Runs the watchdog in this process, beside a command that ignores SIGTERM. */
function setUp() {
  const machine = new FakeMachine();
  const pid = machine.start("command", "redlatch", { leads: "session", isDeaf: true });
  const events = new EventEmitter();
  const exit = vi.fn();
  vi.spyOn(process, "exit").mockImplementation(exit as never);
  // The test runner needs the real process again at once.
  vi.stubGlobal("process", { on: events.on.bind(events) });
  try {
    runWatchdog();
  } finally {
    vi.unstubAllGlobals();
  }
  const tell = (message: WatchdogMessage) => events.emit("message", message);
  const tellJob = () => tell({ job: { mark: "mark", pid }, graceMs: 2_000 });
  const tellDeadline = (atMs: number) => tell({ deadline: { monotonicMs: atMs, wallMs: atMs } });
  return { machine, events, exit, tell, tellJob, tellDeadline };
}

it("the watchdog kills a job within the last 100 ms before the latest deadline", async () => {
  const { machine, tellJob, tellDeadline } = setUp();
  tellDeadline(3_000);
  tellJob();
  await pass(2_000);
  tellDeadline(5_000);
  await pass(2_899);
  expect(machine.signals).toEqual([]);
  await pass(21);
  expect(machine.running).toEqual([]);
});

it("the watchdog notices soon that the machine has slept beyond the deadline", async () => {
  const { machine, tellJob, tellDeadline } = setUp();
  tellJob();
  tellDeadline(30_000);
  vi.setSystemTime(60_000);
  await pass(500);
  expect(machine.running).toEqual([]);
});

it("a watchdog that has stood still reads a later deadline before it kills", async () => {
  const { machine, tellJob, tellDeadline } = setUp();
  tellJob();
  tellDeadline(3_000);
  vi.setSystemTime(4_000);
  await pass(255);
  tellDeadline(60_000);
  await pass(5_000);
  expect(machine.signals).toEqual([]);
});

it("the watchdog kills a job that starts only after the deadline", async () => {
  const { machine, tellJob, tellDeadline } = setUp();
  tellDeadline(1_000);
  await pass(5_000);
  tellJob();
  await pass(250);
  expect(machine.running).toEqual([]);
});

it("without its parent, the watchdog gives the job the grace time, kills it, and exits", async () => {
  const { machine, events, exit, tellJob } = setUp();
  tellJob();
  events.emit("disconnect");
  await pass(1_999);
  expect(machine.signals).toEqual(["command SIGTERM at 0"]);
  expect(exit).not.toHaveBeenCalled();
  await pass(250);
  expect(machine.running).toEqual([]);
  expect(exit).toHaveBeenCalledOnce();
});

it("the watchdog ends the steps that it was last told of, although they have no parent", async () => {
  const { machine, events, tell, tellJob } = setUp();
  tellJob();
  for (const name of ["daemon", "step"]) {
    machine.start(name, "init", { leads: "session" });
    tell({ members: [machine.get(name)] });
  }
  events.emit("disconnect");
  await pass(3_000);
  expect(machine.running).toEqual(["daemon"]);
});

it("the watchdog finds a command by its mark if redlatch has died while starting it", async () => {
  const { machine, events, tell } = setUp();
  tell({ job: { mark: "new" }, graceMs: 0 });
  machine.start("new command", "init", { leads: "session", environment: "new" });
  events.emit("disconnect");
  expect(machine.signals).toEqual(["new command SIGTERM at 0"]);
});

it("the watchdog ignores the signals that a supervisor sends to all processes of a service", () => {
  const signals = ["SIGHUP", "SIGINT", "SIGQUIT", "SIGTERM", "SIGUSR1", "SIGUSR2"];
  expect(setUp().events.eventNames()).toEqual(expect.arrayContaining(signals));
});
