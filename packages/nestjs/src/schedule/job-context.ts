import { AsyncLocalStorage } from "node:async_hooks";
import type { Lease } from "@redlatch/core";
import { runWithLease } from "../current-lease.ts";

interface Call {
  readonly object: unknown;
  readonly key: string | symbol;
  /** A timer that the job has set keeps this context after the lock is released. */
  isRunning: boolean;
}

const calls = new AsyncLocalStorage<Call>();

/** Runs `work` as the job in the method `key` of `object`, whose lock the caller holds. */
export async function runAsJob(
  object: unknown,
  key: string | symbol,
  lease: Lease,
  work: () => unknown,
): Promise<unknown> {
  const call: Call = { object, key, isRunning: true };
  try {
    return await calls.run(call, () => runWithLease(lease, work));
  } finally {
    call.isRunning = false;
  }
}

/** Whether this code runs inside `runAsJob` for that method, so that the method already has its lock. */
export function isInsideJob(object: unknown, key: string | symbol): boolean {
  const call = calls.getStore();
  if (!call?.isRunning) return false;
  return call.object === object && call.key === key;
}
