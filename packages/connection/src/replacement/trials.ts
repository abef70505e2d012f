import type { Clock } from "@redlatch/core";
import { nameTemporaryKey } from "../hash-slot.ts";
import { TRY_WRITE } from "../lua/scripts.generated.ts";
import type { OwnConnection } from "../own-connection.ts";
import { randomSuffix } from "../runtime/random.ts";
import { sleep } from "../runtime/timer.ts";
import { GRACE_MS } from "../time-limits.ts";

/** Decides whether a new connection is better than the current one, which is still open. Never rejects. */
export type Trial = (candidate: OwnConnection) => Promise<boolean>;

/**
 * A new connection passes if it answers, and the current one still has not answered its oldest command. A server that
 * only hung answers on both.
 */
export function raceSilence(clock: Clock, current: OwnConnection | undefined): Trial {
  const overdue = current?.watched;
  return async (candidate) => {
    if (!overdue) return false;
    await candidate.probe(overdue.key);
    if (candidate.isReady) await sleep(clock, GRACE_MS);
    return overdue === current?.watched;
  };
}

/** A new connection passes if it accepts a write in the slot of `key`. With `minReplicas`, that includes the WAIT. */
export function tryWrite(key: string, keyPrefix: string | undefined): Trial {
  const testKey = nameTemporaryKey(key, randomSuffix(), keyPrefix);
  return (candidate) =>
    candidate.driver.send(["EVAL", TRY_WRITE.lua, "1", testKey], testKey).then(
      () => true,
      () => false,
    );
}
