import { type ChildProcess, spawn } from "node:child_process";
import { EventEmitter } from "node:events";
import { vi } from "vitest";
import { unlessGone } from "../../src/errors/unless-gone.ts";
import type { FakeMachine, Traits } from "./fake-machine.ts";

/** Lets `spawn` start the process "command" on a fake machine. The test file has to mock node:child_process. */
export function fakeCommand(machine: FakeMachine, traits: Traits = {}): ChildProcess {
  const child = Object.assign(new EventEmitter(), {
    pid: 0,
    kill: (signal: string) => unlessGone(() => process.kill(child.pid, signal)),
    unref: vi.fn(),
  });
  vi.mocked(spawn)
    .mockReset()
    .mockImplementation((_program, _args, { detached, env }) => {
      child.pid = machine.start("command", "redlatch", {
        ...traits,
        leads: detached ? "session" : undefined,
        environment: `${env?.["REDLATCH_JOBS"]}`,
        onEnd: (code, signal) => child.emit("exit", code, signal),
      });
      queueMicrotask(() => child.emit("spawn"));
      return child as unknown as ChildProcess;
    });
  return child as unknown as ChildProcess;
}

/** Returns an object that shows how a promise has settled, and when. It is empty until then. */
export function observe(promise: Promise<unknown>): { result?: unknown; atMs?: number } {
  const outcome = {};
  const note = (result: unknown) => Object.assign(outcome, { result, atMs: performance.now() });
  promise.then(note, note);
  return outcome;
}
