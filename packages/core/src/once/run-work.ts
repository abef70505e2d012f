import { ResultNotStoredError } from "../base/errors.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { useLease, type Work } from "../lease/using.ts";
import { type OnceCall, ROUNDS, retrySettings } from "./once-call.ts";
import { encodePayload } from "./payload.ts";

/** The shortest and the longest time for which a result is kept. */
const LEAST_KEEP_MS = 10;
const MOST_KEEP_MS = Number.MAX_SAFE_INTEGER;

/** The options of `once` that say what to store. */
export interface StoreOptions<Value> {
  readonly keepMs: number | ((value: Value) => number);
  readonly fingerprint: string | undefined;
}

/** A result that the runner tries to store. */
interface Proposal {
  readonly payload: string;
  readonly untilMs: number;
  /** The fencing token of each lease whose release was to store it. */
  readonly tokens: [first: number, ...later: number[]];
}

/**
 * Runs the work, and resolves with its payload when a majority has stored that. After the work has returned, the only
 * error is a ResultNotStoredError.
 */
export async function runWork<Value>(
  call: OnceCall,
  lease: LeaseState,
  { keepMs, fingerprint }: StoreOptions<Value>,
  work: Work<Value, true>,
): Promise<string> {
  const { lock } = call;
  let returned: { readonly value: Value } | undefined;
  let proposal: Proposal | undefined;
  try {
    const proposed = await useLease(lease, async (held: Parameters<typeof work>[0]) => {
      returned = { value: await work(held) };
      lease.notice.throwIfSeen();
      const payload = encodePayload({ fingerprint, ...returned });
      const untilMs = lock.nowMs + computeKeepMs(keepMs, returned.value);
      proposal = { payload, untilMs, tokens: [lock.propose(lease, payload, untilMs)] };
      return proposal;
    });
    if (!isStored(call, proposed)) await storeAgain(call, proposed);
    return proposed.payload;
  } catch (error) {
    if (!returned) throw error;
    // The nodes may have confirmed a round after it was given up.
    if (proposal && isStored(call, proposal)) return proposal.payload;
    throw new ResultNotStoredError(lock.resources, returned.value, error);
  }
}

function computeKeepMs<Value>(keepMs: StoreOptions<Value>["keepMs"], value: Value): number {
  const ms: unknown = typeof keepMs === "function" ? keepMs(value) : keepMs;
  if (typeof ms === "number" && !Number.isNaN(ms))
    return Math.min(Math.max(Math.floor(ms), LEAST_KEEP_MS), MOST_KEEP_MS);
  // An async function may reject, and nobody else would handle that.
  Promise.resolve(ms).catch(() => {});
  // What it has returned may be a part of the value, which errors do not show.
  const got = typeof ms === "number" ? "NaN" : ms instanceof Promise ? "a promise" : typeof ms;
  throw new TypeError(`keepMs must return a number of milliseconds, got ${got}`);
}

const isStored = ({ lock }: OnceCall, { tokens }: Proposal): boolean =>
  tokens.some((token) => lock.records.isOnMajority(token));

/** Stores a result under a new lease, unless a later holder has stored another record. */
async function storeAgain(call: OnceCall, proposal: Proposal): Promise<void> {
  const { lock } = call;
  const { payload, untilMs, tokens } = proposal;
  const [firstToken] = tokens;
  for (let round = 1; round < ROUNDS; round++) {
    const lease = await lock
      .acquire({ ...retrySettings(call, 0), signal: undefined })
      .catch((error) => {
        // A release that has failed leaves the lock taken, so its causes say more than this refusal.
        const failure = lock.createStoreError();
        throw failure.votes.some(({ outcome }) => outcome === "failed") ? failure : error;
      });
    const { newest } = lock.records;
    const isOverruled = newest && newest.token > firstToken && newest.payload !== payload;
    if (!isOverruled) tokens.push(lock.propose(lease, payload, untilMs));
    await lease.release();
    if (isStored(call, proposal)) return;
    if (isOverruled)
      throw new Error("another caller has run the work or forgotten the key meanwhile");
  }
  throw lock.createStoreError();
}
