import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { GroupSignals } from "../../src/supervision/group-signals.ts";

vi.mock("node:child_process", { spy: true });

function start(): GroupSignals {
  const signals = new GroupSignals();
  onTestFinished(() => signals.close());
  return signals;
}

/** A signal for the group would end the test runner, so the tests send it to the shell alone. */
const findShell = (): ChildProcess => vi.mocked(spawn).mock.results.at(-1)!.value;

it.each([
  ["SIGINT", "group"],
  ["SIGTERM", "group"],
  ["SIGKILL", "unknown"],
] as const)(
  "after %s for the shell the recipient is %s, and the next signal is judged anew",
  async (signal, recipient) => {
    const signals = start();
    findShell().kill(signal);
    expect([await signals.findRecipient(), await signals.findRecipient()]).toEqual([
      recipient,
      "process",
    ]);
  },
);

it("without a shell, the recipient is unknown", async () => {
  const real = await vi.importActual<{ spawn: typeof spawn }>("node:child_process");
  vi.mocked(spawn).mockImplementationOnce(() => real.spawn("/no/such/shell"));
  expect(await start().findRecipient()).toBe("unknown");
});

it("closing ends the shell, and a later signal starts no other", async () => {
  const signals = start();
  const shell = findShell();
  signals.close();
  expect(await signals.findRecipient()).toBe("unknown");
  expect(findShell().pid).toBe(shell.pid);
  expect(await once(shell, "exit")).toEqual([0, null]);
});
