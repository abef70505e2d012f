import { afterEach, expect, it, vi } from "vitest";

type Tick = (call: () => void) => void;

const TICKS: Record<string, Tick> = {
  real: process.nextTick,
  "a fake with a clock": Object.assign(() => {}, { clock: {} }),
  "another fake with a clock": Object.assign(() => {}, { clock: {} }),
  "a plain fake": () => {},
};

const realProcess = process;

/** Like Jest, this leaves Node's own `process` alone. The setter ignores vitest, which assigns to it for each message. */
function install(name: string) {
  const nextTick = { get: () => TICKS[name], set() {} };
  vi.stubGlobal("process", Object.create(realProcess, { nextTick }));
}

afterEach(async () => {
  // Vitest restores the function that it has found a tick later. That must not reach the real `process`.
  await new Promise(setImmediate);
  vi.unstubAllGlobals();
});

async function importUnder(name: string) {
  vi.resetModules();
  install(name);
  return import("../src/runtime/next-tick.ts");
}

it.each([
  ["real", "real"],
  ["real", "a fake with a clock"],
  ["real", "a plain fake"],
  ["a fake with a clock", "real"],
  ["a plain fake", "real"],
])(
  "a call runs once, after the promises, if nextTick was %s at the import and is %s now",
  async (before, now) => {
    const { nextTick } = await importUnder(before);
    install(now);
    const order: string[] = [];
    nextTick(() => order.push("tick"));
    Promise.resolve().then(() => order.push("promise"));
    await new Promise(setImmediate);
    expect(order).toEqual(["promise", "tick"]);
  },
);

it.each(["a fake with a clock", "another fake with a clock"])(
  "a call runs if nextTick was faked at the import, and is %s now",
  async (now) => {
    const { nextTick } = await importUnder("a fake with a clock");
    install(now);
    const call = vi.fn();
    nextTick(call);
    await new Promise(setImmediate);
    expect(call).toHaveBeenCalledOnce();
  },
);

it("a call runs once if a test runs its fake ticks, too", async () => {
  const { nextTick } = await importUnder("real");
  const faked: (() => void)[] = [];
  TICKS["recording"] = (call) => void faked.push(call);
  install("recording");
  const call = vi.fn();
  nextTick(call);
  await new Promise(setImmediate);
  for (const tick of faked) tick();
  expect([faked.length, call.mock.calls.length]).toEqual([1, 1]);
});

it("a fake with a clock gets no tick, which a test would count as a timer left behind", async () => {
  const { nextTick } = await importUnder("real");
  const fake = Object.assign(vi.fn(), { clock: {} });
  TICKS["counting"] = fake;
  install("counting");
  nextTick(() => {});
  expect(fake).not.toHaveBeenCalled();
});
