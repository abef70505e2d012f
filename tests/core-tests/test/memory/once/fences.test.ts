import { type Command, forget, once, type RedisNode, type Redlock } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const FENCE_TAIL_MS = 5 * MINUTE_MS;

const FENCE_KEY = "fence-4b6a:lock:once:a";
const RECORD_KEY = "result-00gd0:lock:once:a";

const readTtlMs = async ({ servers }: Deployment, key = FENCE_KEY) =>
  Number(await servers[0]!.send(["PTTL", key]));
const listKeys = ({ servers }: Deployment) => servers[0]!.send(["KEYS", "*once:a"]);

const fill = (redlock: Redlock, options = {}) =>
  once(redlock, "a", { keepMs: 100, ...options }, () => "short");

/** Starts a call whose work loses its lease after 100 ms. Resolves with its value, or with the code of its error. */
function startLateRunner(deployment: Deployment, redlock: Redlock, value: string, workMs: number) {
  const options = { keepMs: DAY_MS, ttlMs: 100, autoExtend: false };
  redlock.on("lost", () => {});
  redlock.on("nodeFailed", () => {});
  return once(redlock, "a", options, () => deployment.sleep(workMs).then(() => value)).then(
    (result) => result.value,
    (error) => error.code,
  );
}

it.each([
  { keepMs: 100, ttlMs: 10_000, workMs: 0 },
  { keepMs: 100, ttlMs: 10_000, workMs: 20 * MINUTE_MS },
  { keepMs: 100, ttlMs: DAY_MS, workMs: 0 },
  { keepMs: 100, ttlMs: DAY_MS, workMs: 20 * MINUTE_MS },
  { keepMs: HOUR_MS, ttlMs: 10_000, workMs: 0 },
  { keepMs: 7 * DAY_MS, ttlMs: 10_000, workMs: 0 },
])(
  "on one node, the fence outlives a record of $keepMs ms by five minutes, with a TTL of $ttlMs ms and work of $workMs ms",
  async ({ workMs, ...options }) => {
    const deployment = new Deployment(1);
    const redlock = deployment.redlock();
    let attempts = 0;
    redlock.on("attempt", () => attempts++);
    const call = once(redlock, "a", options, () => deployment.sleep(workMs));
    await deployment.clock.runUntil(call, HOUR_MS);
    expect(attempts).toBe(1);
    const recordMs = await readTtlMs(deployment, RECORD_KEY);
    expect(await readTtlMs(deployment)).toBe(recordMs + FENCE_TAIL_MS);
    await deployment.clock.advance(recordMs + FENCE_TAIL_MS + 1);
    expect(await listKeys(deployment)).toEqual([]);
  },
);

it("on one node, a client whose clock is wrong leaves a short fence, too", async () => {
  const deployment = new Deployment(1);
  const { clock } = deployment;
  const wrongClock = {
    monotonicMs: () => clock.monotonicMs(),
    wallMs: () => clock.wallMs() + DAY_MS,
    after: clock.after.bind(clock),
  };
  await deployment.run(fill(deployment.redlock({ clock: wrongClock })));
  expect(await readTtlMs(deployment)).toBeLessThan(6 * MINUTE_MS);
});

it.each<[string, (redlock: Redlock) => Promise<unknown>]>([
  ["work that throws", (redlock) => once(redlock, "a", { keepMs: DAY_MS }, () => Promise.reject())],
  [
    "work that never returns",
    (redlock) =>
      once(redlock, "a", { keepMs: DAY_MS, autoExtend: false }, () => new Promise(() => {})),
  ],
  ["a forget that finds no such value", (redlock) => forget(redlock, "a", { value: 1 })],
])("on one node, %s leaves no key after five minutes", async (_, call) => {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock();
  redlock.on("lost", () => {});
  call(redlock).catch(() => {});
  await deployment.clock.advance(100);
  expect(await listKeys(deployment)).toContain(FENCE_KEY);
  await deployment.clock.advance(FENCE_TAIL_MS);
  expect(await listKeys(deployment)).toEqual([]);
});

describe.each<[string, (deployment: Deployment) => Promise<unknown>]>([
  ["a call with fencing", (deployment) => fill(deployment.redlock(), { fencing: true })],
  ["a Redlock with fencing", (deployment) => fill(deployment.redlock({ fencing: true }))],
  ["forget", (deployment) => forget(deployment.redlock(), "a")],
])("after %s", (cause, call) => {
  it(`on one node, the fence of ${cause} lasts a day, and later calls neither shorten nor renew it`, async () => {
    const deployment = new Deployment(1);
    await deployment.run(call(deployment));
    const ttlMs = await readTtlMs(deployment);
    expect(ttlMs).toBeGreaterThan(DAY_MS);

    await deployment.clock.advance(HOUR_MS);
    expect(await deployment.run(fill(deployment.redlock()))).toMatchObject({ ran: true });
    expect(await readTtlMs(deployment)).toBeCloseTo(ttlMs - HOUR_MS, -2);
  });
});

it("on one node, a call can turn off the fencing of its Redlock, and then leaves a short fence", async () => {
  const deployment = new Deployment(1);
  await deployment.run(fill(deployment.redlock({ fencing: true }), { fencing: false }));
  expect(await readTtlMs(deployment)).toBeLessThan(6 * MINUTE_MS);
});

it.each([
  ["older", HOUR_MS, 2 * HOUR_MS, ["older", "RESULT_NOT_STORED"]],
  ["newer", 2 * HOUR_MS, HOUR_MS, ["RESULT_NOT_STORED", "newer"]],
])(
  "on one node, two runners whose fences have expired agree on one value if the %s one returns first",
  async (value, olderMs, newerMs, outcomes) => {
    const deployment = new Deployment(1);
    const older = startLateRunner(deployment, deployment.redlock(), "older", olderMs);
    await deployment.clock.advance(200);
    const newer = startLateRunner(deployment, deployment.redlock(), "newer", newerMs);
    await deployment.clock.advance(3 * HOUR_MS);
    expect(await Promise.all([older, newer])).toEqual(outcomes);
    expect(await deployment.run(fill(deployment.redlock()))).toEqual({ value, ran: false });
  },
);

it("on one node, a store that arrives after a later result and its fence have expired is refused", async () => {
  const deployment = new Deployment(1);
  const delayStores = (node: RedisNode): RedisNode => ({
    ...node,
    send: (command, options) =>
      deployment.sleep(isStore(command) ? HOUR_MS : 0).then(() => node.send(command, options)),
  });
  startLateRunner(deployment, deployment.redlock({}, delayStores), "old", 0);
  await deployment.clock.advance(MINUTE_MS);
  expect(await deployment.run(fill(deployment.redlock()))).toMatchObject({ ran: true });
  await deployment.clock.advance(2 * HOUR_MS);
  expect(await listKeys(deployment)).toEqual([]);
});

const isStore = (command: Command): boolean => command.includes("record");

it("on three nodes, the fence lasts a day", async () => {
  const deployment = new Deployment(3);
  await deployment.run(fill(deployment.redlock()));
  expect(await readTtlMs(deployment)).toBeGreaterThan(DAY_MS);
});

it("on three nodes, a fence keeps commands that are an hour late from giving an overtaken value a majority", async () => {
  const deployment = new Deployment(3);
  /** A process whose commands take that long to a node. They are lost if that is Infinity. */
  const start = (delayMs: (node: string, command: Command) => number) => {
    const redlock = deployment.redlock({ onNodeListMismatch: "ignore", waitMs: 200 }, (node) => ({
      ...node,
      async send(command, options) {
        const ms = delayMs(node.name, command);
        if (ms === Infinity) throw new Error("lost");
        await deployment.sleep(ms);
        return node.send(command, options);
      },
    }));
    redlock.on("nodeFailed", () => {});
    return redlock;
  };
  const without = (lost: string) => start((node) => (node === lost ? Infinity : 0));
  // The servers know the scripts, so that no late command has to be sent again.
  await deployment.run(once(deployment.redlock(), "b", { keepMs: 100 }, () => 0));

  // The first runner stores on s0, and its commands for s2 arrive together after an hour. The second runner overtakes it,
  // but stores only on s1.
  const first = start((node, command) => {
    if (node === "s2") return Math.max(0, HOUR_MS - deployment.clock.now);
    return node === "s1" && deployment.clock.now > 150 && !isStore(command) ? Infinity : 0;
  });
  startLateRunner(deployment, first, "first", 1_000);
  await deployment.clock.advance(200);
  const second = start((node, command) =>
    node === "s0" || (node === "s2" && isStore(command)) ? Infinity : 0,
  );
  startLateRunner(deployment, second, "second", 0);
  await deployment.clock.advance(2 * HOUR_MS);

  const one = await deployment.run(fill(without("s1")));
  const other = await deployment.run(fill(without("s0")));
  expect(other.value).toBe(one.value);
});
