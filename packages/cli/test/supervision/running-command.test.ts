import { spawn } from "node:child_process";
import { expect, it, vi } from "vitest";
import { GroupSignals } from "../../src/supervision/group-signals.ts";
import { type CommandSettings, RunningCommand } from "../../src/supervision/running-command.ts";
import type { StopSignal, Terminal } from "../../src/terminal/terminal.ts";
import { captureTerminal } from "../capture.ts";
import { fakeCommand, observe } from "./fake-command.ts";
import { FakeMachine, type Traits } from "./fake-machine.ts";

vi.mock("node:child_process");
vi.mock("node:timers/promises", () => import("./fake-timer-promises.ts"));
vi.mock("../../src/supervision/group-signals.ts");
// The fake machine has sessions on every system.
vi.mock("../../src/supervision/process-table.ts", async (importOriginal) => ({
  ...(await importOriginal()),
  SHOWS_SESSIONS: true,
}));

const DEAF = { isDeaf: true };
const FOREGROUND = { foreground: true };
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** Starts a command with a grace time of a second. `signal` sends a signal to redlatch. */
async function start(
  traits: Traits,
  given: Partial<CommandSettings> = {},
  more: Partial<Terminal> = {},
) {
  vi.resetAllMocks();
  const machine = new FakeMachine();
  const child = fakeCommand(machine, traits);
  const takeSignals = vi.fn<Terminal["takeSignals"]>();
  const terminal = { ...captureTerminal(), takeSignals, ...more };
  const [tell, isHeld] = [vi.fn(), vi.fn(() => true)];
  const settings = { words: ["job", "-v"], foreground: false, graceMs: 1_000, ...given };
  const protection = { watchdog: { tell, dismiss() {} }, isHeld };
  const command = await RunningCommand.start(settings, terminal, { B: "new" }, protection);
  async function signal(name: StopSignal, recipient: "process" | "group" | "unknown" = "process") {
    vi.mocked(GroupSignals.prototype.findRecipient).mockResolvedValue(recipient);
    takeSignals.mock.calls[0]![0](name);
    await pass(0);
  }
  return { machine, child, command, ended: observe(command.ended), signal, terminal, tell, isHeld };
}

it("a command gets its arguments, variables and descriptors, and the marks of all jobs around it", async () => {
  const environment = { A: "old", B: "old", REDLATCH_JOBS: "outer" };
  await start({}, {}, { environment, descriptors: [5] });
  expect(spawn).toHaveBeenCalledExactlyOnceWith("job", ["-v"], {
    env: { A: "old", B: "new", REDLATCH_JOBS: expect.stringMatching(/^outer [\w-]{36}$/) },
    stdio: [0, 1, 2, "ignore", "ignore", 5],
    detached: true,
  });
});

it("the watchdog knows the job before it starts, then its ID, and the members of a stop", async () => {
  const { machine, child, command, tell } = await start(DEAF);
  const mark = machine.get("command").environment;
  command.stop(1_000);
  expect(tell.mock.calls.flat()).toMatchObject([
    { job: { mark }, graceMs: 1_000 },
    { job: { mark, pid: child.pid }, graceMs: 1_000 },
    { members: [{ pid: child.pid }] },
  ]);
  expect(tell).toHaveBeenCalledBefore(vi.mocked(spawn));
});

it("a stop sends SIGTERM once, and SIGKILL 100 ms before its time is over", async () => {
  const { machine, command, ended } = await start(DEAF);
  command.stop(3_000);
  await pass(500);
  command.stop(2_500);
  await pass(3_000);
  expect(machine.signals).toEqual(["command SIGTERM at 0", "command SIGKILL at 2900"]);
  expect(ended.result).toBe(137);
});

it("a stop without time kills at once, even during an earlier stop", async () => {
  const { machine, command } = await start(DEAF);
  command.stop(3_000);
  await pass(500);
  command.stop(100);
  expect(machine.signals).toEqual(["command SIGTERM at 0", "command SIGKILL at 500"]);
});

it("a job that ends during a stop leaves no timer, which would delay the exit", async () => {
  const { command, ended } = await start({});
  command.stop(3_000);
  await pass(10);
  expect(ended.result).toBe(143);
  expect(vi.getTimerCount()).toBe(0);
});

it("during a stop, a step that outlives the command has the whole time of the stop", async () => {
  const { machine, command, terminal } = await start({});
  machine.start("step", "command", { leads: "session", ...DEAF });
  command.stop(5_000);
  await pass(6_000);
  expect(machine.signals).toEqual([
    "command SIGTERM at 0",
    "step SIGTERM at 0",
    "step SIGKILL at 4900",
  ]);
  expect(terminal.err.text).toBe("");
});

it("what outlasts the command gets the grace time before SIGTERM, and again before SIGKILL", async () => {
  const { machine, ended, terminal } = await start({});
  const pid = machine.start("step", "command", DEAF);
  await pass(5_000);
  machine.end("command", 3);
  await pass(999);
  expect(machine.signals).toEqual([]);
  await pass(1_000);
  expect(machine.signals).toEqual([expect.stringContaining("step SIGTERM")]);
  await pass(500);
  expect([machine.running, ended.result]).toEqual([[], 3]);
  expect(terminal.err.text).toContain(`1s after the command (process ${pid})`);
});

it.each([
  ["background", "SIGHUP", "process", ["command", "step"]],
  ["background", "SIGINT", "process", ["command", "step"]],
  ["background", "SIGTERM", "unknown", ["command", "step"]],
  ["background", "SIGUSR1", "process", ["command"]],
  ["background", "SIGUSR2", "process", ["command", "step"]],
  ["foreground", "SIGHUP", "process", ["command"]],
  ["foreground", "SIGINT", "process", ["command", "step"]],
  ["foreground", "SIGINT", "group", []],
  ["foreground", "SIGINT", "unknown", []],
  ["foreground", "SIGQUIT", "group", []],
  ["foreground", "SIGTERM", "group", ["step"]],
  ["foreground", "SIGTERM", "unknown", ["command", "step"]],
] as const)(
  "in the %s, %s for the recipient %s is passed to %j",
  async (place, name, recipient, names) => {
    const { machine, signal, terminal } = await start(DEAF, { foreground: place === "foreground" });
    machine.start("step", "command", { leads: "group", ...DEAF });
    machine.start("own session", "command", { leads: "session", ...DEAF });
    await signal(name, recipient);
    expect(machine.signals).toEqual(names.map((each) => `${each} ${name} at 0`));
    expect(terminal.err.text).toBe("");
  },
);

it("redlatch names another user's process in its group, which SIGTERM for the group has missed", async () => {
  const { machine, signal, terminal } = await start(DEAF, FOREGROUND);
  const pid = machine.start("sudo", "command", { isForeign: true });
  await signal("SIGTERM", "group");
  expect(terminal.err.text).toContain(`cannot pass SIGTERM on to process ${pid} (sudo) of`);
});

it("a step that was passed SIGTERM may take its time, and a stop sends it no second one", async () => {
  const { machine, command, signal, ended } = await start({});
  machine.start("step", "command", DEAF);
  await signal("SIGTERM");
  await pass(10_000);
  command.stop(1_000);
  await pass(1_500);
  expect(machine.signals).toEqual([
    "command SIGTERM at 0",
    "step SIGTERM at 0",
    "step SIGKILL at 10900",
  ]);
  expect(ended.result).toBe(143);
});

it("a step that SIGTERM for the group has reached may take its time, too", async () => {
  const { machine, signal } = await start({}, FOREGROUND);
  machine.start("step", "command", DEAF);
  await signal("SIGTERM", "group");
  machine.end("command", null, "SIGTERM");
  await pass(10_000);
  expect([machine.running, machine.signals]).toEqual([["step"], []]);
});

it.each([
  ["SIGHUP", 2_000, 0, "stays"],
  ["SIGHUP", 2_000, 1, "is ended"],
  ["SIGHUP", 500, 0, "is ended"],
  ["SIGTERM", 2_000, 0, "is ended"],
  ["SIGUSR1", 500, 1, "stays"],
  ["SIGUSR2", 500, 1, "stays"],
  ["a stop", 2_000, 0, "is ended"],
] as const)(
  "if a command gets %s, and exits after %i ms with %i, its daemon %s",
  async (event, workMs, code, fate) => {
    const { machine, command, signal } = await start(DEAF);
    machine.start("daemon", "command", { leads: "session", ...DEAF });
    if (event === "a stop") command.stop(5_000);
    else await signal(event);
    await pass(workMs);
    machine.end("command", code);
    await pass(10_000);
    expect(machine.running).toEqual(fate === "stays" ? ["daemon"] : []);
  },
);

it.each([
  ["SIGINT", "is ended"],
  ["SIGSEGV", "stays"],
])("if a command in the foreground dies of %s, its daemon %s", async (signal, fate) => {
  const { machine, ended } = await start({}, FOREGROUND);
  machine.start("daemon", "command", { leads: "session" });
  await pass(550);
  machine.end("command", null, signal);
  await pass(5_000);
  expect(machine.running).toEqual(fate === "stays" ? ["daemon"] : []);
  expect(ended.result).toBeGreaterThan(128);
});

it("a job in the foreground leaves neither a shell nor a timer behind", async () => {
  const { machine } = await start({}, FOREGROUND);
  await pass(500);
  expect(GroupSignals.prototype.close).not.toHaveBeenCalled();
  machine.end("command");
  await pass(500);
  expect(GroupSignals.prototype.close).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

it("a command that cannot start in the foreground leaves no shell behind", async () => {
  const { terminal, tell, isHeld } = await start({});
  vi.mocked(spawn).mockImplementation(() => {
    throw Object.assign(new Error("spawn E2BIG"), { code: "E2BIG" });
  });
  const settings = { words: ["job"], graceMs: 0, ...FOREGROUND };
  const starting = RunningCommand.start(
    settings,
    terminal,
    {},
    { watchdog: { tell, dismiss() {} }, isHeld },
  );
  await expect(starting).rejects.toMatchObject({ exitCode: 126 });
  expect(GroupSignals.prototype.close).toHaveBeenCalledOnce();
});

it("a command that cannot be killed is awaited while the lock is held, and then left behind", async () => {
  const { child, command, ended, isHeld, terminal } = await start({ isForeign: true });
  command.stop(0);
  child.emit("error", new Error("kill EPERM"));
  await pass(10_000);
  expect(ended).toEqual({});
  isHeld.mockReturnValue(false);
  await pass(200);
  expect(ended.result).toBe(70);
  expect(child.unref).toHaveBeenCalledOnce();
  expect(terminal.err.text).toMatch(/^.*keeping the lock.*\n.*the lock is lost.*\n$/);
});

it("redlatch does not say that it keeps a lock which is lost already", async () => {
  const { command, isHeld, terminal } = await start({ isForeign: true });
  isHeld.mockReturnValue(false);
  command.stop(0);
  await pass(2_000);
  expect(terminal.err.text).toMatch(/^.*the lock is lost.*\n$/);
});

it("a leftover that cannot be killed keeps the job running until it ends", async () => {
  const { machine, ended } = await start({});
  machine.start("sudo", "command", { isForeign: true });
  machine.end("command", 3);
  await pass(10_000);
  expect(ended).toEqual({});
  machine.end("sudo");
  await pass(200);
  expect(ended.result).toBe(3);
});
