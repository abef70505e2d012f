import { freePort } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { run } from "../src/program.ts";
import { captureTerminal } from "./capture.ts";

async function told(...args: string[]) {
  const terminal = captureTerminal();
  const exitCode = await run(args, terminal);
  return { exitCode, stdout: terminal.out.text, stderr: terminal.err.text };
}

it("redlatch prints help and version", async () => {
  expect(await told("--help")).toMatchObject({ exitCode: 0, stderr: "" });
  expect((await told("--help")).stdout).toContain("demo [options]");
  expect((await told("--version")).stdout).toMatch(/^\d+\.\d+\.\d+\S*\n$/);
  const { exitCode, stdout } = await told("demo", "--help");
  expect(exitCode).toBe(0);
  for (const word of ["--nodes <urls>", "one process", "not touched", "130 after Ctrl-C"]) {
    expect(stdout).toContain(word);
  }
});

it("redlatch suggests what a mistyped word may have meant", async () => {
  expect(await told("dmo")).toMatchObject({ exitCode: 2, stdout: "" });
  expect((await told("dmo")).stderr).toContain("(Did you mean demo?)");
  expect((await told("demo", "--worker", "3")).stderr).toContain("(Did you mean --workers?)");
});

it.each([
  ["--workers", "1"],
  ["--workers", "51"],
  ["--workers", "four"],
  ["--seconds", "5"],
  ["--seconds", "7.5"],
  ["--seconds", "-8"],
  ["--seconds", "1e3"],
])("redlatch names the option and the value that it refuses: %s %s", async (option, value) => {
  const { exitCode, stdout, stderr } = await told("demo", option, value);
  expect({ exitCode, stdout }).toEqual({ exitCode: 2, stdout: "" });
  expect(stderr).toContain(option);
  expect(stderr).toContain(`'${value}'`);
  expect(stderr).toContain("whole number from");
});

it.each([
  [["run"], "missing required argument 'resource'"],
  [["run", "job"], "which command? Write it after --"],
  [["run", "job", "--"], "which command? Write it after --"],
  [["run", "job", "./backup.sh"], "usage: redlatch run [options] RESOURCE -- COMMAND"],
  [["run", "", "--", "ls"], "It must not be empty"],
  [["run", "--ttl", "30", "job", "--", "ls"], "Write a number and its unit"],
  [["run", "--ttl", "9s", "--grace", "4s", "job", "--", "ls"], "a third of --ttl, 3s"],
  [["run", "--held-exit-code", "256", "job", "--", "ls"], "0 to 255"],
  [["run", "job", "--", "ls"], "Set REDLATCH_NODES"],
  [["status", "job", "--nodes", "a:1", "--nodes", "b:1"], "--nodes is given more than once"],
  [["list", "--nodes", "redis://a:1", "redis://b:1"], "--nodes takes one argument"],
  [["run", "--nodes=redis://a:1", "redis://b:1", "--", "ls"], "--nodes takes one argument"],
  [["run", "--permits", '"2"\r', "job", "--", "ls"], "Set REDLATCH_NODES"],
  [["run", "job\r", "--", "ls"], "has a line end"],
  [["run", "--shared", "--permits", "2", "job", "--", "ls"], "cannot be used with"],
  [["elect", "job", "-v"], "which command? Write it after --"],
])("redlatch exits with 64 if a command line cannot be right: %j", async (args, message) => {
  const { exitCode, stdout, stderr } = await told(...args);
  expect({ exitCode, stdout }).toEqual({ exitCode: 64, stdout: "" });
  expect(stderr).toContain(message);
});

it.each([
  ["demo", "--nodes", "http://user:s3cret@host"],
  ["demo", "redis://user:s3cret@host"],
  ["demo", "--node=redis://user:s3cret@host"],
  ["demo", "--password=s3cret"],
  ["demo", "-as3cret"],
  ["demo", "--workers", "redis://host?password=s3cret"],
  ["demo", "--workers", "redis://:s3cret@one,redis://two"],
  ["demo", "--workers", "--nodes=# the password was s3cret\nredis://host"],
  ["redis://user:s3cret@host"],
])(
  "redlatch shows no password in arguments that it does not understand: %s %s %s",
  async (...args) => {
    const { exitCode, stdout, stderr } = await told(...args.filter(Boolean));
    expect(exitCode).toBe(2);
    expect(stdout + stderr).not.toContain("s3cret");
  },
);

it("redlatch says in one line which nodes cannot be reached, and why", async () => {
  const ports = [await freePort(), await freePort()];
  const nodes = ports.map((port) => `redis://:s3cret@127.0.0.1:${port}`).join();
  const { exitCode, stdout, stderr } = await told("demo", "--nodes", nodes);
  expect({ exitCode, stdout }).toEqual({ exitCode: 1, stdout: "" });
  expect(stderr).toMatch(/^error: no quorum for .*: \d of 2 nodes answered, 2 needed.*\n$/);
  // The first failure decides, and either node may be first.
  expect(stderr).toMatch(new RegExp(`ECONNREFUSED 127\\.0\\.0\\.1:(${ports.join("|")})`));
  expect(stderr).not.toMatch(/s3cret|\n\s+at /);
});

it("redlatch refuses the same server twice", async () => {
  const server = `127.0.0.1:${await freePort()}`;
  const nodes = `redis://${server},redis://${server}/0`;
  const demo = await told("demo", "--nodes", nodes);
  expect(demo.exitCode).toBe(1);
  expect(demo.stderr).toContain(`two nodes have the same name (${server})`);
  const run = await told("run", "--nodes", nodes, "job", "--", "ls");
  expect(run.exitCode).toBe(64);
  expect(run.stderr).toContain("two nodes have the same");
});
