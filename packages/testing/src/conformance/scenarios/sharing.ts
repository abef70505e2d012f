import { ReadWriteLock, Semaphore } from "@redlatch/core";
import { pause } from "../exchange.ts";
import { expectSame, expectThat } from "../expectation.ts";
import type { LockScenario } from "../scenario.ts";
import { expectHeld, scenario } from "./stage.ts";

export const sharingScenarios: readonly LockScenario[] = [
  scenario("a semaphore never has more holders than permits, and leaves nothing", async (stage) => {
    const permits = 2;
    const options = { waitMs: 20 * stage.ttlMs };
    const semaphores = [1, 2, 3, 4].map(
      () => new Semaphore(stage.client(), stage.resource, permits),
    );
    let inside = 0;
    let runs = 0;
    const work = async (): Promise<void> => {
      inside++;
      expectThat(inside <= permits, `${inside} tasks have one of ${permits} permits`);
      await pause(2);
      inside--;
      runs++;
    };
    await Promise.all(
      semaphores.flatMap((semaphore) => [1, 2, 3].map(() => semaphore.using(options, work))),
    );
    expectSame("the tasks that ran", runs, 12);
    const [one, two] = semaphores as [Semaphore, Semaphore];
    const first = expectHeld("the first permit", await one.tryAcquire());
    const second = expectHeld("the second permit", await two.tryAcquire());
    expectSame("tryAcquire without a free permit", await one.tryAcquire(), null);
    expectSame("release", await first.release(), "released");
    expectSame("release", await second.release(), "released");
    await stage.expectNothingLeft(...first.resources, ...second.resources);
  }),
  scenario("readers share a lock, and a writer has it alone", async (stage) => {
    const [one, two] = stage.pair().map((client) => new ReadWriteLock(client, stage.resource)) as [
      ReadWriteLock,
      ReadWriteLock,
    ];
    const reader = expectHeld("the first reader", await one.read.tryAcquire());
    const other = expectHeld("the second reader", await two.read.tryAcquire());
    expectSame("tryAcquire of a writer", await two.write.tryAcquire(), null);
    const waiting = two.write.acquire();
    // It is awaited below. Until then, its rejection must not be reported as unhandled.
    waiting.catch(() => {});
    await reader.extend();
    await reader.release();
    await other.release();
    const writer = expectHeld("a writer that waited for readers", await waiting);
    expectSame("tryAcquire of a reader", await one.read.tryAcquire(), null);
    expectSame("release", await writer.release(), "released");
    const last = expectHeld("a reader after the writer", await one.read.acquire());
    expectSame("release", await last.release(), "released");
    await stage.expectNothingLeft();
  }),
];
