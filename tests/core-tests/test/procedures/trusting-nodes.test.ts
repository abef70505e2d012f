import { expect, it } from "vitest";
import { ContestedLock, TTL_MS } from "./contested-lock.ts";
import { readSection } from "./manual.ts";

const STEPS = readSection("operations.md", "The restart guard");

/** All servers lose their data beside a held lock. After `waitMs` the operator calls `trustNodes`. */
async function trustAfter(waitMs: number) {
  // The quarantine outlasts each wait, so that only `trustNodes` ends it.
  const lock = new ContestedLock({ fencing: true, restartGuard: { maxTtlMs: 120_000 } });
  lock.rival = lock.startProcess({ clock: lock.skewClock(-9_000) });
  await lock.run(lock.startProcess().trustNodes());
  const first = await lock.hold({ clock: lock.skewClock(9_000) });
  for (const server of lock.servers()) server.restart({ persistence: "none" });
  await lock.wait(waitMs);
  await lock.run(lock.startProcess().trustNodes());
  const next = await lock.run(lock.rival.acquire("job", { waitMs: 0 }));
  return {
    hadSecondHolder: lock.hadSecondHolder || first.isHeld(),
    hasTokenGrown: next.fencingToken! > first.fencingToken!,
  };
}

it("trustNodes after the printed wait admits no second holder, and the next token is larger", async () => {
  const [, seconds] = /no earlier lease is still valid\. .*? wait (\d+) seconds/.exec(STEPS) ?? [];
  expect(await trustAfter(Number(seconds) * 1_000)).toEqual({
    hadSecondHolder: false,
    hasTokenGrown: true,
  });
});

it("control: trustNodes beside a valid lease admits a second holder", async () => {
  expect(await trustAfter(1_000)).toMatchObject({ hadSecondHolder: true });
});

it("control: trustNodes as soon as the last lease has expired lowers the token", async () => {
  expect(await trustAfter(TTL_MS)).toEqual({ hadSecondHolder: false, hasTokenGrown: false });
});
