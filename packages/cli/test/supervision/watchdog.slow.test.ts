import { fork } from "node:child_process";
import { EventEmitter } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { startWatchdog } from "../../src/supervision/watchdog.ts";

vi.mock("node:child_process");

function start() {
  const child = Object.assign(new EventEmitter(), {
    killed: false,
    kill: vi.fn(() => {
      child.killed = true;
      child.emit("exit", null, "SIGKILL");
    }),
  });
  vi.mocked(fork)
    .mockReset()
    .mockReturnValue(child as never);
  const onDeath = vi.fn();
  return { child, onDeath, starting: startWatchdog(onDeath) };
}

it("the watchdog has a session of its own, and gets neither the servers nor a debugger", () => {
  const { execArgv } = process;
  onTestFinished(() => {
    process.execArgv = execArgv;
    vi.unstubAllEnvs();
  });
  process.execArgv = ["--inspect=9229", "--no-warnings"];
  vi.stubEnv("REDLATCH_NODES", "redis://:s3cret@a");
  vi.stubEnv("OTHER", "kept");
  start();
  // A failure must not show the whole environment, which may hold secrets of the machine.
  const { env = {}, ...options } = vi.mocked(fork).mock.calls[0]![2]!;
  expect([env["REDLATCH_NODES"], env["OTHER"]]).toEqual([undefined, "kept"]);
  expect(options).toEqual({
    detached: true,
    execArgv: ["--no-warnings"],
    stdio: ["ignore", "ignore", "ignore", "ipc"],
  });
});

it.each([
  ["Error: spawn EAGAIN", ["error", new Error("spawn EAGAIN")]],
  ["exit code 1", ["exit", 1, null]],
  ["SIGKILL", ["exit", null, "SIGKILL"]],
] as const)(
  "a watchdog that fails with %s before it is ready gives the exit code 126",
  async (why, [event, ...args]) => {
    const { child, starting } = start();
    child.emit(event, ...args);
    await expect(starting).rejects.toMatchObject({
      exitCode: 126,
      message: `the command was not started, because its watchdog has failed: ${why}`,
    });
  },
);

it("the death of a watchdog is reported", async () => {
  const { child, onDeath, starting } = start();
  child.emit("message", "ready");
  await starting;
  child.emit("exit", null, "SIGKILL");
  expect(onDeath).toHaveBeenCalledOnce();
});

it("a watchdog is dismissed by the one signal that it cannot ignore, and in silence", async () => {
  const { child, onDeath, starting } = start();
  child.emit("message", "ready");
  (await starting).dismiss();
  expect(child.kill.mock.calls).toEqual([["SIGKILL"]]);
  expect(onDeath).not.toHaveBeenCalled();
});
