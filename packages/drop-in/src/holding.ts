import {
  Claim,
  isComplete,
  LeaseLostError,
  normalizeResources,
  QuorumUnreachableError,
  type Round,
  requestVote,
  type Settings,
  sendRound,
  type Vote,
} from "@redlatch/core/internal";
import { attempt, takeOver, untilVerdict, type WaitForVotes } from "./attempt.ts";
import { CORE_SETTINGS, toCoreSettings } from "./core-settings.ts";
import { Failure } from "./failure.ts";
import type { Lease } from "./lease.ts";
import { RedlockKeys } from "./redlock-keys.ts";
import { decideRelease } from "./release.ts";
import { areEqual, type ServerList } from "./server-list.ts";
import { repeatWhileTied } from "./tie.ts";
import { readReplies } from "./timing.ts";

/** How long to wait at least for slow servers if another process has acquired the lock, in milliseconds. */
const TAKEN_OVER_MS = 10_000;

/** How long a release waits for the servers even if the lock has expired, in milliseconds. */
const SHORTEST_WAIT_MS = 1_000;

/** The votes on a release that has succeeded. */
interface Released {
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
  /** What the releases delete. Undefined before the first one. */
  #releasedKeys: RedlockKeys | undefined;
  #lastRelease: Promise<Released | Failure> | undefined;
  #hasReleaseSucceeded = false;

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
    const total = servers.clients.length;
    const waitForVotes = total === 1 ? untilVerdict : untilRead;
    const lease = await repeatWhileTied(
      () => attempt(createClaim(servers, keys, settings.random.token(), settings), waitForVotes),
      total,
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
    return this.#lastRelease ? 0 : this.#keysExpiration;
  }

  get #keysExpiration(): number {
    return this.#lease?.deadline.wallMs ?? this.#assumedExpiration;
  }

  /** Attempts once to extend the lock. */
  async extend(ttlMs: number): Promise<this | Failure> {
    const leftMs = this.#keysExpiration - Date.now();
    const extend = () => this.#lease?.extend(ttlMs) ?? this.#takeOver(ttlMs);
    const result = await repeatWhileTied(extend, this.servers.clients.length, leftMs);
    if (!(result instanceof Failure)) return this;
    // Programs extend from a timer, and release without waiting for it. That is no loss if the release finds the keys.
    await this.#lastRelease;
    return this.#hasReleaseSucceeded ? this : result;
  }

  /**
   * Attempts once to release the lock. Succeeds only once, and only if a majority still had the keys. Waits for slow
   * servers until the lock has expired.
   */
  release(): Promise<Released | Failure> {
    this.#lastRelease = this.#attemptRelease();
    return this.#lastRelease;
  }

  async #attemptRelease(): Promise<Released | Failure> {
    const lease = this.#lease;
    lease?.letGo();
    this.#releasedKeys ??=
      (lease?.lock.claim.primitive as RedlockKeys | undefined) ?? new RedlockKeys(this.keys);
    const keys = this.#releasedKeys;
    const askAll = () => this.#sendToAll(keys);
    const round = lease?.lock.claim.release({ slowNodesMs: this.#releaseWaitMs }) ?? askAll();
    const { answer, votes } = await decideRelease(round, keys, askAll);
    if (this.#hasReleaseSucceeded)
      return Failure.of(new LeaseLostError(this.keys, "released", round.votes));
    if (answer === "no")
      return Failure.of(new LeaseLostError(this.keys, "lost before its release", votes));
    if (answer === "unknown")
      return Failure.of(new QuorumUnreachableError(this.keys, votes, round.nodes));
    this.#hasReleaseSucceeded = true;
    return { votes };
  }

  get #releaseWaitMs(): number {
    return Math.max(this.#keysExpiration - Date.now(), SHORTEST_WAIT_MS);
  }

  #sendToAll(keys: RedlockKeys): Round {
    const contents = { value: this.value, fence: undefined };
    return sendRound(this.servers.nodeGroup, {
      key: keys.key,
      settings: CORE_SETTINGS,
      leftMs: this.#releaseWaitMs,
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
