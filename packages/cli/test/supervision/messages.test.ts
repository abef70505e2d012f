import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { leftoversText, refusedText, survivorsText } from "../../src/supervision/job-messages.ts";
import type { ProcessEntry } from "../../src/supervision/process-table.ts";
import { reportFailures } from "../../src/supervision/report-failures.ts";
import { startError } from "../../src/supervision/start-error.ts";
import { callRedlatch } from "../call-redlatch.ts";
import { captureTerminal } from "../capture.ts";

const PROCESSES = [
  { pid: 11, name: "psql" },
  { pid: 12, name: "two\nlines" },
] as ProcessEntry[];

it.each([
  ["a refused signal", refusedText("SIGTERM", PROCESSES)],
  ["survivors", survivorsText(PROCESSES, true)],
])("the message about %s names the processes in one line, and how to end them", (_, text) => {
  expect(text).toContain("process 11 (psql), 12 (two\\u000alines)");
  expect(text).toMatch(/^.* To end it: sudo kill 11 12\n$/);
});

it("the message about leftovers has the grace time, and the processes that are known", () => {
  expect(leftoversText(PROCESSES, 2_000)).toContain(" 2s after the command (process 11, 12): ");
  expect(leftoversText([], 2_000)).toContain(" 2s after the command: ");
});

it.each([
  ["./no-such-file", "command not found"],
  // The folder exists, but a name without a slash is looked up on PATH.
  [".", "command not found"],
  ["A=1", "command not found. For a line of shell, write -- sh -c '…'"],
  ["a|b", "command not found. For a line of shell, write -- sh -c '…'"],
])("the error for the missing program %s says: %s", (program, text) => {
  const cause = Object.assign(new Error("spawn"), { code: "ENOENT" });
  expect(startError(program, cause, "linux")).toMatchObject({
    exitCode: 127,
    message: `${program}: ${text}`,
  });
});

const ADVICE = "For a .cmd or .bat file, such as npm, write -- cmd /c …";

it.each([
  ["win32", "ENOENT", 127, `npm: command not found. ${ADVICE}`],
  ["win32", "EINVAL", 126, `npm cannot be executed: spawn EINVAL. ${ADVICE}`],
  ["win32", "EACCES", 126, "npm cannot be executed: spawn EACCES"],
  ["linux", "EINVAL", 126, "npm cannot be executed: spawn EINVAL"],
] as const)(
  "on %s, %s gives the exit code %i and says: %s",
  (platform, code, exitCode, message) => {
    const cause = Object.assign(new Error(`spawn ${code}`), { code });
    expect(startError("npm", cause, platform)).toMatchObject({ exitCode, message });
  },
);

it.each(["run", "elect"])("%s advises quotes for a missing -- only on Windows", async (name) => {
  const platform = vi.spyOn(process, "platform", "get");
  onTestFinished(() => platform.mockRestore());
  const call = () => callRedlatch(`${name} job node job.js`, {}).ended;
  platform.mockReturnValue("win32");
  expect(await call()).toEqual({
    code: 64,
    text: expect.stringMatching(/-- COMMAND…\nIn PowerShell, write '--' with the quotes\.\n$/),
  });
  platform.mockReturnValue("linux");
  expect(await call()).toEqual({ code: 64, text: expect.stringMatching(/-- COMMAND…\n$/) });
});

it("a server's failure and its recovery go to standard error, without its password", async () => {
  const server = memoryNode();
  let failure: Error | undefined = new Error("cannot reach redis://:s3cret@a");
  const send = (command: readonly string[]) =>
    failure ? Promise.reject(failure) : server.send(command);
  const redlock = new Redlock([{ name: "a", send }, memoryNode(), memoryNode()]);
  const terminal = captureTerminal();
  reportFailures(redlock, terminal);
  await redlock.using("first", () => {});
  failure = undefined;
  await redlock.using("second", () => {});
  await redlock.close();
  expect(terminal.err.text).toBe(
    "redlatch: a fails: cannot reach redis://***@a\nredlatch: a answers again\n",
  );
});
