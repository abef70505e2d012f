import { defineNode, Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { createSetup, type TestSetup } from "../test-setup.ts";

const SECTION_MS = 10;

const pause = (setup: TestSetup, ms: number): Promise<void> =>
  new Promise((resolve) => void setup.clock.after(ms, resolve));

/** Three nodes that tell of releases and answer after a millisecond. */
function slowBench(): TestSetup {
  const setup = createSetup(3, { canSubscribe: true });
  for (const node of setup.nodes) {
    node.fault = async (_, execute) => {
      await pause(setup, 1);
      return execute();
    };
  }
  return setup;
}

/** A process over a driver that cannot subscribe; its jitter is the same in every run. */
function pollingClient(setup: TestSetup, name: string): Redlock {
  let draws = name.length;
  let tokens = 0;
  const random = {
    uniform: () => (++draws * 0.618) % 1,
    token: () => `${name}${++tokens}`,
  };
  const nodes = setup.nodes.map((node) => {
    return defineNode(node.name, (command, options) => node.send(command, options));
  });
  return new Redlock(nodes, { clock: setup.clock, random });
}

/** Has two tasks lock again and again until `endMs`; gives how often they did. */
async function keepBusy(setup: TestSetup, endMs: number): Promise<number> {
  const busy = setup.redlock({ waitMs: 60_000 });
  let sections = 0;
  const work = async (): Promise<void> => {
    while (setup.clock.now < endMs) {
      await busy.using("a", () => pause(setup, SECTION_MS));
      sections++;
    }
  };
  await Promise.all([work(), work()]);
  return sections;
}

it.each(["clients that poll", "the busy process"])(
  "clients that poll get the lock beside a busy process, and %s started first",
  async (first) => {
    const setup = slowBench();
    let got = 0;
    const poll = async (name: string): Promise<void> => {
      const redlock = pollingClient(setup, name);
      for (let call = 0; call < 10; call++) {
        const lease = await redlock.acquire("a").catch(() => undefined);
        if (!lease) continue;
        got++;
        await pause(setup, SECTION_MS);
        await lease.release();
      }
    };
    const startPolling = (): Promise<unknown> => Promise.all(["x", "yy", "zzz"].map(poll));
    const startWorking = (): Promise<unknown> => keepBusy(setup, 3_000);
    const all = [startPolling, startWorking];
    if (first === "the busy process") all.reverse();
    await setup.run(Promise.all(all.map((start) => start())), 300_000);
    await setup.clock.advance(50);
    expect(got).toBe(30);
  },
);

it("a busy process without competitors loses little time to clients that might poll", async () => {
  const setup = slowBench();
  const sections = await setup.run(keepBusy(setup, 10_000), 300_000);
  await setup.clock.advance(50);
  expect(sections).toBeGreaterThan((0.9 * 10_000) / SECTION_MS);
});
