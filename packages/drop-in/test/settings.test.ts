import { expect, it } from "vitest";
import { resolveCallSettings, resolveSettings, toCoreSettings } from "../src/index.ts";

const DEFAULTS = Object.freeze({
  driftFactor: 0.01,
  retryCount: 10,
  retryDelay: 200,
  retryJitter: 100,
});

it("a constructor takes only numbers, including 0, and only the settings that it knows", () => {
  const given = { retryCount: 0, retryDelay: "50", other: 1 };
  expect(resolveSettings(DEFAULTS, given)).toEqual({ ...DEFAULTS, retryCount: 0 });
  expect(resolveSettings(DEFAULTS, null)).toEqual(DEFAULTS);
});

it("a call takes each setting from the last argument that has it, even as a string", () => {
  const first = { driftFactor: 0.2, retryCount: 3, retryDelay: 30 };
  const last = { driftFactor: 0, retryCount: "5", retryDelay: undefined };
  expect(resolveCallSettings(DEFAULTS, first, last)).toEqual({
    driftFactor: 0,
    retryCount: 5,
    retryDelay: 30,
    retryJitter: 100,
  });
});

it.each([NaN, -0.5])("a call replaces a driftFactor of %d by the default", (driftFactor) => {
  expect(resolveCallSettings(DEFAULTS, { driftFactor })).toEqual(DEFAULTS);
});

it("a lock never gets the settings of the previous one if any of them differs", () => {
  const locks = [
    { ttlMs: 1_000, driftFactor: 0.01, autoExtend: false },
    { ttlMs: 2_000, driftFactor: 0.01, autoExtend: false },
    { ttlMs: 2_000, driftFactor: 0.2, autoExtend: false },
    { ttlMs: 2_000, driftFactor: 0.2, autoExtend: true },
  ];
  for (const lock of locks)
    expect(toCoreSettings(lock.ttlMs, lock.driftFactor, lock.autoExtend)).toMatchObject(lock);
  expect(toCoreSettings(2_000, 0.2).autoExtend).toBe(false);
});
