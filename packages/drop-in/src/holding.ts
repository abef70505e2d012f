import {
  Claim,
  isComplete,
  normalizeResources,
  type Round,
  requestVote,
  type Settings,
  sendRound,
  type Tally,
  type Vote,
} from "@redlatch/core/internal";
import { attempt, takeOver, untilVerdict, type WaitForVotes } from "./attempt.ts";
import { CORE_SETTINGS, toCoreSettings } from "./core-settings.ts";
import { Failure } from "./failure.ts";
import type { Lease } from "./lease.ts";
import { RedlockKeys } from "./redlock-keys.ts";
import { areEqual, type ServerList } from "./server-list.ts";
import { repeatWhileTied } from "./tie.ts";
import { readReplies } from "./timing.ts";

/** How long to wait at least for slow servers if another process has acquired the lock, in milliseconds. */
const TAKEN_OVER_MS = 10_000;

/** How long a release waits for the servers even if the lock has expired, in milliseconds. */
const SHORTEST_WAIT_MS = 1_000;

/** The outcome of a release, and the votes that decided it. */
export interface Release {
  readonly isReleased: boolean;
  readonly votes: readonly Vote[];
}

/**
 * A lock of `redlock`: keys with a value, on certain servers. A lock that another process has acquired has no lease
 * until it is extended.
 */
export class Holding {
  readonly servers: ServerList;
  readonly keys: readonly string[];
  readonly value: string;
  #lease: Lease | undefined;
  /** Until there is a lease: how long the lock is taken to last. */
  readonly #assumedExpiration: number;
  #isReleased = false;
  #isLossKnown = false;

  /** @param expiration - What the program says, which may be nothing. */
  constructor(servers: ServerList, keys: readonly string[], value: string, expiration = 0) {
    this.servers = servers;
    this.keys = keys;
    this.value = value;
    this.#assumedExpiration = Math.max(expiration || 0, Date.now() + TAKEN_OVER_MS);
  }

  /** Attempts once to acquire a lock. */
  static async attempt(
    servers: ServerList,
    keys: readonly string[],
    settings: Settings,
  ): Promise<Holding | Failure> {
    const lease = await repeatWhileTied(
      () => attempt(createClaim(servers, keys, settings.random.token(), settings), untilRead),
      servers.clients.length,
      settings.ttlMs,
    );
    if (lease instanceof Failure) return lease;
    const holding = new Holding(servers, keys, lease.lock.token);
    holding.#lease = lease;
    return holding;
  }

  get lease(): Lease | undefined {
    return this.#lease;
  }

  /** The votes on the acquisition, or on the last extension. */
  get votes(): readonly Vote[] {
    return this.#lease?.votes ?? [];
  }

  /** In milliseconds since the epoch. 0 after a release. */
  get expiration(): number {
    return this.#isReleased ? 0 : this.#keysExpiration;
  }

  /** Whether the keys are gone even without a release. */
  get hasExpired(): boolean {
    return this.#keysExpiration <= Date.now();
  }

  /**
   * Whether the lease has expired or was found lost, and the program may not know. Always false after a release, and
   * for a lock without a lease, whose expiration is only assumed.
   */
  get hasUnnoticedLoss(): boolean {
    if (!this.#lease || this.#isReleased || this.#isLossKnown) return false;
    return this.#lease.notice.loss !== undefined || this.hasExpired;
  }

  get #keysExpiration(): number {
    return this.#lease?.deadline.wallMs ?? this.#assumedExpiration;
  }

  /** Notes that the program has given up its work after the loss, so it needs no warning. */
  acknowledgeLoss(): void {
    this.#isLossKnown = true;
  }

  /** Attempts once to extend the lock. */
  async extend(ttlMs: number): Promise<this | Failure> {
    const leftMs = this.#keysExpiration - Date.now();
    const extend = () => this.#lease?.extend(ttlMs) ?? this.#takeOver(ttlMs);
    const result = await repeatWhileTied(extend, this.servers.clients.length, leftMs);
    // Programs extend from a timer, and release without waiting for it. That is no loss.
    return result instanceof Failure && !this.#isReleased ? result : this;
  }

  /**
   * Attempts once to release the lock. Waits for slow servers until the lock has expired.
   *
   * @param isEnough - Whether the votes amount to a release. Undefined while that depends on the missing ones.
   */
  async release(isEnough: (tally: Tally) => boolean | undefined): Promise<Release> {
    const round = this.#sendRelease();
    const isReleased = await round.until(() => isEnough(countRelease(round)));
    return { isReleased, votes: round.votes };
  }

  #sendRelease(): Round {
    const leftMs = Math.max(this.#keysExpiration - Date.now(), SHORTEST_WAIT_MS);
    const lease = this.#lease;
    this.#isReleased = true;
    if (lease) {
      lease.letGo();
      return lease.lock.claim.release({ slowNodesMs: leftMs });
    }
    const keys = new RedlockKeys(this.keys);
    const contents = { value: this.value, fence: undefined };
    return sendRound(this.servers.nodeGroup, {
      key: keys.key,
      settings: CORE_SETTINGS,
      leftMs,
      waitsForSlowNodes: true,
      send: (node, _, onVote, options) =>
        requestVote(node, keys.release(node, contents), options, onVote),
    });
  }

  async #takeOver(ttlMs: number): Promise<Lease | Failure> {
    const settings = toCoreSettings(ttlMs, CORE_SETTINGS.driftFactor);
    const lease = await takeOver(createClaim(this.servers, this.keys, this.value, settings));
    if (!(lease instanceof Failure)) this.#lease ??= lease;
    return lease;
  }
}

const createClaim = (
  { nodeGroup }: ServerList,
  keys: readonly string[],
  value: string,
  settings: Settings,
): Claim =>
  new Claim(nodeGroup, settings, new RedlockKeys(normalizeResources(keys)), {
    value,
    fence: undefined,
  });

/** Usually the other answers are there already, and have only to be read. They belong to the stats of the attempt. */
const untilRead: WaitForVotes = async (round) => {
  if ((await untilVerdict(round)) === "won" && !isComplete(round.tally)) await readReplies();
};

/** A server that the release has skipped has never confirmed the keys. If the others are too few, it counts as free. */
function countRelease(round: Round): Tally {
  const { nodes, granted, denied, failed } = round.tally;
  if (denied + failed < nodes / 2) return round.tally;
  const skipped = round.votes.filter(
    (vote) => vote.outcome === "failed" && vote.reason === "skipped",
  ).length;
  return { nodes, granted: granted + skipped, denied, failed: failed - skipped };
}

/** The fields of a lock, which programs may change. */
interface LockFields {
  readonly keys: readonly string[];
  readonly value: string;
  readonly expiration: number;
}

/** Returns `known` if it still stands for the lock. Otherwise only the servers know more than its fields. */
export function findHolding(
  known: Holding | undefined,
  servers: ServerList,
  { keys, value, expiration }: LockFields,
): Holding {
  const isSame = known?.servers === servers && known.value === value && areEqual(known.keys, keys);
  if (isSame && expiration <= known.expiration) return known;
  return new Holding(servers, keys, value, expiration);
}

/** The keys of a lock: each resource once. */
export function toKeys(resources: Iterable<unknown>): string[] {
  const keys = [...resources].map(String);
  return keys.length > 1 ? [...new Set(keys)] : keys;
}
