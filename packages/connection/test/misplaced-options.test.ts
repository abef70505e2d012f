import { beforeEach, expect, it, vi } from "vitest";
import { perProcess, warnOfRedlockOptions } from "../src/index.ts";

const warn = vi.spyOn(console, "warn");

beforeEach(() => {
  perProcess("warnings", () => new Set()).clear();
  warn.mockReset().mockImplementation(() => {});
});

it.each(
  Object.entries({
    keyPrefix: "",
    restartGuard: { maxTtlMs: 30_000 },
    onNodeListMismatch: "refuse",
    fencing: true,
    ttlMs: 60_000,
    minHoldMs: 60_000,
    maxHoldMs: Infinity,
    autoExtend: true,
    onLost: "throw",
  }),
)("the option %s of a Redlock causes one warning if adapters get it", (name, value) => {
  for (const _ of [1, 2]) warnOfRedlockOptions({ [name]: value });
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining(`option ${name}: pass it to new Redlock(nodes, { ${name} })`)],
  ]);
});

it("an adapter's own options, a client's configuration and undefined values cause no warning", () => {
  warnOfRedlockOptions({ name: "cache", timeoutMs: 250, minReplicas: 1, ttlMs: undefined });
  warnOfRedlockOptions({ host: "cache", signal: () => {}, keyPrefix: "shop:" }, "shop:");
  expect(warn).not.toHaveBeenCalled();
});

it("a keyPrefix causes a warning if the client has another one", () => {
  warnOfRedlockOptions({ keyPrefix: "" }, "shop:");
  expect(warn).toHaveBeenCalledOnce();
});

it("the warning of a keyPrefix says that moving it renames the keys", () => {
  warnOfRedlockOptions({ keyPrefix: "shop:" });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("stop the old processes first"));
});
