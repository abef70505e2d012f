import { FenceGate, type Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { runBlock } from "./run-block.ts";

const GUIDE = "docs/guides/shared-locks.md";

interface Mailer {
  createMailer(redlock: Redlock, send: () => Promise<void>): (text: string) => Promise<void>;
}

it("the rate limit lets all processes together begin five calls a second, and no more", async () => {
  const { createMailer } = await runBlock<Mailer>(GUIDE, "mailer.ts");
  const deployment = new Deployment(3);
  const startsMs: number[] = [];
  const send = async () => {
    startsMs.push(deployment.clock.now);
    await deployment.sleep(deployment.vary(100));
  };
  const mailers = [1, 2, 3].map(() => createMailer(deployment.redlock(), send));
  await deployment.run(
    Promise.all(mailers.flatMap((mail) => Array.from({ length: 8 }, () => mail("hello")))),
  );
  const spansMs = startsMs.slice(5).map((startMs, index) => startMs - startsMs[index]!);
  expect(spansMs).toHaveLength(19);
  // A round trip may vary.
  expect(Math.min(...spansMs)).toBeGreaterThan(998);
  expect(startsMs.at(-1)).toBeLessThan(5_000);
});

it("the rate limit reports a mail as sent although its permit was lost meanwhile", async () => {
  const { createMailer } = await runBlock<Mailer>(GUIDE, "mailer.ts");
  const deployment = new Deployment(1);
  const mail = createMailer(deployment.redlock(), async () => deployment.servers[0]!.flush());
  await expect(deployment.run(mail("hello"))).resolves.toBeUndefined();
});

/** Nests a limit of two concurrent calls and one of five calls a second. Returns the most starts in one second. */
async function measurePeakRate(inside: "rate" | "slots"): Promise<number> {
  const deployment = new Deployment(1);
  const redlock = deployment.redlock({ waitMs: 60_000 });
  const slots = new Semaphore(redlock, "slots", 2);
  const rate = new Semaphore(redlock, "rate", 5, { minHoldMs: 1_000 });
  const [outer, inner] = inside === "rate" ? [slots, rate] : [rate, slots];
  const startsMs: number[] = [];
  const send = () => {
    startsMs.push(deployment.clock.now);
    // The first two calls are slow, so the others pile up behind them.
    return deployment.sleep(startsMs.length <= 2 ? 2_000 : 10);
  };
  const calls = Array.from({ length: 20 }, () => outer.using(() => inner.using(send)));
  await deployment.run(Promise.all(calls));
  // A round trip may vary.
  const countFrom = (fromMs: number) =>
    startsMs.filter((startMs) => startMs >= fromMs && startMs < fromMs + 998).length;
  return Math.max(...startsMs.map(countFrom));
}

it("a rate limit inside a concurrency limit lets five calls begin in a second, and no more", async () => {
  expect(await measurePeakRate("rate")).toBe(5);
});

it("control: a rate limit outside a concurrency limit lets a burst exceed the rate", async () => {
  expect(await measurePeakRate("slots")).toBeGreaterThan(5);
});

it("the example with fencing lets the resource refuse a late write under a permit that another holder has had", async () => {
  type Save = (permits: readonly string[], token: number) => Promise<void>;
  type Guide = { write(redlock: Redlock, save: Save): Promise<void> };
  const { write } = await runBlock<Guide>(GUIDE, "fenced-writers.ts");
  const deployment = new Deployment(1);
  const gate = new FenceGate();
  const writes: (() => void)[] = [];
  const save: Save = async (permits, token) => {
    const pass = () => gate.pass(permits[0]!, token);
    pass();
    writes.push(pass);
    await deployment.sleep(1_000);
  };
  // Each of the three permits has two holders in turn.
  const start = () => write(deployment.redlock({ fencing: true }), save);
  await deployment.run(Promise.all(Array.from({ length: 6 }, start)));
  expect(writes[0]).toThrow("is stale");
});
