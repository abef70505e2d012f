// A process that acquires and releases locks on request.

import { runCycles } from "../measure/cycles.ts";
import { type HeldLocks, holdLocks } from "../measure/held-locks.ts";
import { monotonicMs } from "../measure/monotonic.ts";
import { runWaiters } from "../measure/waiters.ts";
import type { Locker, Release } from "../subject.ts";
import { subjectNamed } from "../subjects/index.ts";
import { type AnswerMessage, type Order, type OrderMessage, READY } from "./messages.ts";

const lockers = new Map<string, Locker>();
const held = new Map<string, Release>();
const extended = new Map<string, HeldLocks>();

async function obey(order: Order): Promise<unknown> {
  const { subject } = order;
  if (order.kind === "open") {
    lockers.set(subject, await subjectNamed(subject).open(order.urls, order.terms));
    return null;
  }
  const locker = lockers.get(subject);
  if (!locker) throw new Error(`${subject} is not open`);
  switch (order.kind) {
    case "cycle":
      return runCycles(locker, order);
    case "contend":
      return runWaiters(locker, order);
    case "acquire": {
      const release = await locker.acquire(order.key);
      const atMs = monotonicMs();
      held.set(subject, release);
      return { atMs };
    }
    case "release": {
      const atMs = monotonicMs();
      await held.get(subject)?.();
      return { atMs };
    }
    case "hold": {
      const locks = await holdLocks(locker, order);
      extended.set(subject, locks);
      return { acquiredAfterMs: locks.acquiredAfterMs };
    }
    case "watch":
      return extended.get(subject)?.watch(order.durationMs);
    case "close":
      extended.get(subject)?.end();
      lockers.delete(subject);
      await locker.close();
      return null;
  }
}

const tell = (message: AnswerMessage): void => {
  process.send?.(message);
};

// Some libraries leave errors unhandled when their connections close. That must not end the trials of the others.
process.on("uncaughtException", () => {});
process.on("message", ({ id, order }: OrderMessage) => {
  obey(order).then(
    (answer) => tell({ id, answer }),
    (error) => tell({ id, error: String(error) }),
  );
});
// Ends the process even if a library is still waiting for something.
process.on("disconnect", () => process.exit());
tell({ id: READY });
