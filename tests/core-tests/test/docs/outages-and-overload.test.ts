import { type Command, once, Redlock, type RedlockOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import { lose, run, Server, sleep, useFakeTimers } from "../memory/outage.ts";

// The limits that the JSDoc of `lease.release` and of `nodeTimeoutMs` states.

/** Finishes work just as the server goes down. Returns for how long another process skips its work after the outage. */
async function measureSkipping(outageMs: number, ttlMs: number): Promise<number> {
  const server = new Server("redis");
  const [holder, rival] = [new Redlock([server], { ttlMs }), new Redlock([server])];
  holder.on("nodeFailed", () => {});
  const working = holder.using("job", () => {
    server.route = lose;
  });
  await sleep(outageMs);
  server.route = undefined;
  const backMs = performance.now();
  while (!(await rival.tryUsing("job", () => {})).ran) await sleep(500);
  const skippedMs = performance.now() - backMs;
  await Promise.all([working, holder.close(), rival.close()]);
  return skippedMs;
}

it("a lock that was released during an outage can stay for about as long again as the outage lasted", async () => {
  useFakeTimers();
  const shares: number[] = [];
  for (const outageMs of [8_500, 12_000, 16_500])
    shares.push((await run(measureSkipping(outageMs, 60_000))) / outageMs);
  expect(Math.max(...shares)).toBeGreaterThan(0.8);
  expect(Math.max(...shares)).toBeLessThan(1.2);
});

it("a lock that was released during an outage does not outlast its TTL", async () => {
  useFakeTimers();
  expect(await run(measureSkipping(8_500, 10_000))).toBeLessThan(2_100);
});

/** Stands for 200 kB, because the memory node would be slow with many values of that size. */
const VALUE = "a large value";
/** How long 200 kB take at 100 Mbit/s. */
const SENDING_MS = 16;

/** A server whose commands share a link, so that each waits for the values before it. */
class DistantServer extends Server {
  #freeAtMs = 0;

  override async send(command: Command): Promise<unknown> {
    const nowMs = performance.now();
    const sendingMs = command.some((word) => word.includes(VALUE)) ? SENDING_MS : 0;
    this.#freeAtMs = Math.max(this.#freeAtMs, nowMs) + sendingMs;
    await sleep(this.#freeAtMs - nowMs);
    return super.send(command);
  }
}

async function countFailures(calls: number, options: RedlockOptions = {}): Promise<number> {
  const redlock = new Redlock([new DistantServer("redis")], options);
  redlock.on("nodeFailed", () => {});
  const results = await Promise.allSettled(
    Array.from({ length: calls }, (_, id) =>
      once(redlock, `page:${id}`, { keepMs: 60_000 }, () => VALUE),
    ),
  );
  await redlock.close();
  return results.filter(({ status }) => status === "rejected").length;
}

it("a batch of once fails if its values take half of the TTL to send, unless it is smaller or has a longer TTL", async () => {
  useFakeTimers();
  expect(await run(countFailures(1_000))).toBeGreaterThan(0);
  expect(await run(countFailures(200))).toBe(0);
  expect(await run(countFailures(1_000, { ttlMs: 40_000 }))).toBe(0);
});
