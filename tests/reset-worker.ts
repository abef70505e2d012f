import { afterAll, vi } from "vitest";

// Runs before each test file that shares its worker with others, and restores the globals afterwards.

const { stackTraceLimit } = Error;

// Modules have state, and some helpers register hooks when they are imported.
vi.resetModules();

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  Error.stackTraceLimit = stackTraceLimit;
});
