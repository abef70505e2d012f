import { afterEach, expect, it, vi } from "vitest";
import { requireProgram } from "../src/index.ts";

afterEach(() => vi.unstubAllEnvs());

it("a missing program is an error that says how to get it", () => {
  vi.stubEnv("PATH", "");
  vi.stubEnv("REDLATCH_CHROMIUM", "");
  expect(() => requireProgram("chromium")).toThrow(/apt-get install .*REDLATCH_CHROMIUM/);
});

it("a program's environment variable takes precedence over PATH and private copies", () => {
  vi.stubEnv("REDLATCH_REDIS_SERVER", process.execPath);
  expect(requireProgram("redis-server")).toBe(process.execPath);
});

it("an environment variable that names no program is an error", () => {
  vi.stubEnv("REDLATCH_REDIS_8", import.meta.dirname);
  expect(() => requireProgram("redis-8")).toThrow(/^REDLATCH_REDIS_8 must name a program/);
});
