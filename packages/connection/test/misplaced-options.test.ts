import type { RedlockOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import { refuseMisplacedOptions } from "../src/index.ts";

/** The types do not compile if the Redlock gets an option that is missing here. */
const REDLOCK_OPTIONS: Record<Exclude<keyof RedlockOptions, "signal">, unknown> = {
  allowEviction: true,
  autoExtend: false,
  clock: {},
  driftFactor: 0.1,
  fencing: true,
  freeShare: 0,
  keepLostKeys: true,
  keyPrefix: "",
  maxHoldMs: Infinity,
  minHoldMs: 60_000,
  nodeTimeoutMs: 500,
  onLost: "return",
  onNodeListMismatch: "refuse",
  outageWaitMs: 1_000,
  owner: "worker 1",
  random: {},
  restartGuard: { maxTtlMs: 30_000 },
  retryDelayMs: 50,
  retryJitter: 0,
  ttlMs: 60_000,
  waitMs: 0,
  waitUntil: () => {},
  wakeUp: false,
};

it.each(Object.entries(REDLOCK_OPTIONS))(
  "adapters refuse the Redlock's option %s",
  (name, value) => {
    const check = () => refuseMisplacedOptions({ [name]: value });
    expect(check).toThrow(TypeError);
    expect(check).toThrow(`pass it to new Redlock(nodes, { ${name} })`);
  },
);

it.each(["replicas", "minReplica", "minReplics", "minreplicas", "min_replicas"])(
  "adapters refuse the misspelt option %s",
  (name) => {
    expect(() => refuseMisplacedOptions({ [name]: 1 })).toThrow(
      new TypeError(
        `${name} is not an option of an adapter: rename it to minReplicas, or remove it`,
      ),
    );
  },
);

it.each([
  { name: "cache", timeoutMs: 250, minReplicas: 1 },
  { ttlMs: undefined, replicas: undefined, keyPrefix: null },
  { host: "cache", signal: () => {}, keyPrefix: "shop:", useReplicas: true, replicaPoolSize: 1 },
])("adapters accept their own options, unset ones and a client's configuration: %o", (options) => {
  expect(() => refuseMisplacedOptions(options, "shop:")).not.toThrow();
});

it("adapters refuse a keyPrefix if the client has another one", () => {
  expect(() => refuseMisplacedOptions({ keyPrefix: "" }, "shop:")).toThrow(TypeError);
});

it("the first fix for a keyPrefix leaves the locks in place, and the second says that it renames the keys", () => {
  expect(() => refuseMisplacedOptions({ keyPrefix: "shop:" })).toThrow(
    /: remove it, which leaves the locks where they are.*new Redlock.*stop the old processes first/,
  );
});
