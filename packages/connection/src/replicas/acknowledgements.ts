import type { Command } from "@redlatch/core";
import {
  errorText,
  isConnectionLost,
  isForbiddingReply,
  isRedirection,
} from "@redlatch/core/internal";
import type { Master } from "../driver.ts";
import { notReplicated } from "../errors.ts";
import { computeHashSlot, nameTemporaryKey } from "../hash-slot.ts";
import { afterThisTick } from "../runtime/next-tick.ts";
import { randomSuffix } from "../runtime/random.ts";
import type { Replication } from "./replication.ts";

/** The scripts that share a WAIT. */
interface Batch {
  readonly acknowledged: Promise<void>;
  /** The keys of those that the master has answered so far. */
  readonly answeredKeys: string[];
}

/**
 * Waits until the replicas of one master have what its scripts have written or read.
 *
 * WAIT blocks its connection. So there is one at a time, and it serves all scripts that were sent before it. With a WAIT
 * for each script, a missing replica would make the queue on the server grow without end.
 */
export class Acknowledgements {
  readonly #master: Master;
  readonly #replication: Replication;
  readonly #keyPrefix: string | undefined;
  /** Random, so that the key written before each WAIT is never the key of a lock. */
  readonly #suffix = randomSuffix();
  /** The WAIT that has been sent, until it is answered. Never rejects. */
  #running: Promise<void> | undefined;
  /** The WAIT that will be sent next. */
  #next: Batch | undefined;
  /** The key beside which the last marker could be written. */
  #lastKey: string | undefined;

  constructor(master: Master, replication: Replication, keyPrefix: string | undefined) {
    this.#master = master;
    this.#replication = replication;
    this.#keyPrefix = keyPrefix;
  }

  /** Whether a WAIT blocks the connection. */
  get isWaiting(): boolean {
    return this.#running !== undefined;
  }

  /** Sends a script, and resolves with its reply once enough replicas have acknowledged it. */
  async send(script: Command, key: string): Promise<unknown> {
    this.#next ??= this.#startBatch(key);
    const { acknowledged, answeredKeys } = this.#next;
    const reply = await this.#master.send(script, key);
    answeredKeys.push(key);
    await acknowledged;
    return reply;
  }

  /** Plans a WAIT for the end of this tick, or for the end of the tick in which the running WAIT is answered. */
  #startBatch(key: string): Batch {
    const answeredKeys: string[] = [];
    const start = this.#running?.then(afterThisTick) ?? afterThisTick();
    const acknowledged = start.then(() => {
      this.#next = undefined;
      this.#running = ended;
      return this.#wait(key, answeredKeys);
    });
    const end = (): void => {
      this.#running = undefined;
    };
    // This also handles the error if all scripts have failed by themselves.
    const ended: Promise<void> = acknowledged.then(end, end);
    return { acknowledged, answeredKeys };
  }

  /** @param spareKeys - Where to write if the slot of `key` is being moved. */
  async #wait(key: string, spareKeys: readonly string[]): Promise<void> {
    const { minReplicas, waitTimeoutMs } = this.#replication;
    // WAIT covers the master's data up to this connection's last write, but a script may have only read what another
    // connection has written. A write of our own makes it cover everything.
    const marker = nameTemporaryKey(key, this.#suffix, this.#keyPrefix);
    // WAIT blocks the connection even if the write is refused.
    const [write, wait] = await Promise.allSettled([
      this.#master.send(["SET", marker, "", "PX", "1"], marker),
      this.#master.send(["WAIT", `${minReplicas}`, `${waitTimeoutMs}`], marker),
    ]);
    if (write.status === "rejected") return this.#tryOtherSlot(write.reason, key, spareKeys);
    this.#lastKey = key;
    if (wait.status === "rejected") throw explainError(wait.reason);
    const replicas = Number(wait.value);
    if (replicas >= minReplicas) return;
    throw notReplicated(
      `${replicas} of ${minReplicas} replicas (minReplicas) have acknowledged within ${waitTimeoutMs} ms: they are down, cut off, or too slow`,
    );
  }

  /** While a Cluster moves a slot, the master refuses new keys in it. That must not fail the scripts of other slots. */
  #tryOtherSlot(error: unknown, rejectedKey: string, spareKeys: readonly string[]): Promise<void> {
    if (!isRedirection(error)) throw explainError(error);
    const computeSlot = (key: string): number => computeHashSlot((this.#keyPrefix ?? "") + key);
    const known = this.#lastKey === undefined ? spareKeys : [...spareKeys, this.#lastKey];
    this.#lastKey = undefined;
    const [next, ...others] = known.filter((key) => computeSlot(key) !== computeSlot(rejectedKey));
    if (next === undefined) throw explainError(error);
    return this.#wait(next, others);
  }
}

function explainError(cause: unknown): unknown {
  if (isConnectionLost(cause)) return cause;
  // Without the server's words, which the core would take for a rejection of the script.
  const reason = isForbiddingReply(cause) ? "allow +wait and +set" : errorText(cause);
  return notReplicated(`cannot wait for the replicas (minReplicas): ${reason}`, { cause });
}
