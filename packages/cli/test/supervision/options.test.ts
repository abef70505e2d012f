import { Command } from "commander";
import { expect, it } from "vitest";
import {
  addSupervisionOptions,
  lockName,
  resolveCommand,
  type SupervisionOptions,
} from "../../src/supervision/options.ts";
import type { Terminal } from "../../src/terminal/terminal.ts";
import { captureTerminal } from "../capture.ts";

function resolve(args: string[], terminal: Partial<Terminal> = {}, words = ["ls", "-l"]) {
  const command = new Command().exitOverride().configureOutput({ writeErr() {} });
  addSupervisionOptions(command, "30s").parse(args, { from: "user" });
  const options = command.opts<SupervisionOptions>();
  return resolveCommand(options, words, { ...captureTerminal(), ...terminal });
}

it.each([
  [[], 5_000],
  [["--ttl", "9s"], 3_000],
  [["--ttl", "1s", "--grace", "0s"], 0],
  [["--grace", "10s"], 10_000],
])("with the options %j, the grace time is %i ms", (args, graceMs) => {
  expect(resolve(args)).toEqual({ words: ["ls", "-l"], foreground: false, graceMs });
});

it.each([
  [["--ttl", "999ms"], "--ttl must be at least 1s"],
  [["--grace", "10001ms"], "--grace must be at most a third of --ttl, 10s"],
  [["--owner", ""], "It must not be empty."],
])("the options %j are refused", (args, message) => {
  expect(() => resolve(args)).toThrow(message);
});

it("an empty word is no command", () => {
  expect(() => resolve([], {}, [""])).toThrow("which command?");
});

it("a command runs in the foreground if the input is a terminal, or with --foreground", () => {
  expect(resolve([], { isInteractive: true }).foreground).toBe(true);
  expect(resolve(["--foreground"]).foreground).toBe(true);
});

it("--ttl may be as long as the restart guard, but no longer", () => {
  const terminal = { environment: { REDLATCH_RESTART_GUARD: "20s" } };
  expect(() => resolve(["--ttl", "20s"], terminal)).not.toThrow();
  expect(() => resolve(["--ttl", "20001ms"], terminal)).toThrow("--ttl must be at most 20s");
});

it.each([
  ["job\r", "line end"],
  ["job\n", "line end"],
  ["\ufeffjob", "byte order mark"],
  ["", "must not be empty"],
])("the name %j is refused for a lock", (name, message) => {
  expect(() => lockName(name)).toThrow(message);
});
