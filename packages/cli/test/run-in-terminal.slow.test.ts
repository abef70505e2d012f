import { afterAll, beforeAll, expect, it } from "vitest";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startRedlatch } from "./start-redlatch.ts";

// These tests are not in the quick tier, because their terminal is the program `script`, which some systems lack.

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers();
});
afterAll(() => locks?.stop());

it("run exits with 75 if the lock is held, and says who holds it only in a terminal", async () => {
  await locks.redlock.using("job", { owner: "somebody" }, async () => {
    const args = ["run", "job", "--", "echo", "started"];
    const silent = startRedlatch(args, locks.environment);
    const inTerminal = startRedlatch(args, locks.environment, { terminal: true });
    expect(await silent.closed).toEqual([75, null]);
    expect(silent.said).toEqual({ stdout: "", stderr: "" });
    expect(await inTerminal.closed).toEqual([75, null]);
    expect(inTerminal.said.stdout).toMatch(
      /^redlatch: skipped: "job" is held by somebody for .*s\r\n$/,
    );
  });
});

it("run lets a command use the terminal, which gets Ctrl-C once", async () => {
  const script = `
    const terminal = require("node:fs").openSync("/dev/tty", "r");
    const input = new (require("node:tty").ReadStream)(terminal);
    process.on("SIGINT", () => console.log("caught"));
    input.once("data", (line) => {
      console.log("read " + line);
      setTimeout(() => process.exit(), 1_000);
    });
    console.log("ready");`;
  const args = ["run", "job", "--", "node", "-e", script];
  const options = { terminal: true };
  const { child, said, hears, closed } = startRedlatch(args, locks.environment, options);
  await hears(/(ready)/);
  child.stdin!.write("\x03");
  await hears(/(caught)/);
  child.stdin!.write("a word\n");
  expect(await closed).toEqual([0, null]);
  expect(said.stdout).toContain("read a word");
  expect(said.stdout.match(/caught/g)).toHaveLength(1);
});
