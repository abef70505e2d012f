import { once } from "node:events";
import { pollUntil } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { startRedlatch } from "./start-redlatch.ts";

const start = (...args: string[]) => startRedlatch(args);

it("the demo exits with 130 on Ctrl-C, after it has released the lock", async () => {
  const { child, said, closed } = start("demo");
  await pollUntil("the first turn", () => said.stdout.includes("counted 0 -> 1"), {
    timeoutMs: 60_000,
  });
  child.kill("SIGINT");
  expect(await closed).toEqual([130, null]);
  expect(said.stdout).toContain("the lock is released, no key is left");
  expect(said.stderr).toBe("stopped by SIGINT\n");
});

it("the demo ends quietly when its output is no longer read", async () => {
  const { child, said, closed } = start("demo");
  await once(child.stdout, "data");
  child.stdout.destroy();
  expect(await closed).toEqual([141, null]);
  expect(said.stderr).toBe("");
});

it("the demo exits with 2 if its arguments are wrong", async () => {
  const { said, closed } = start("demo", "--workers", "0");
  expect(await closed).toEqual([2, null]);
  expect(said.stderr).toMatch(/^error: option '--workers <count>' argument '0' is invalid.*\n$/);
});
