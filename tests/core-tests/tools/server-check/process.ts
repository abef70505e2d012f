import type { Chance } from "@redlatch/testing/simulator";
import type * as connection from "../../../../packages/connection/src/index.ts";
import { awaitsHolders, errorFields } from "../../../../packages/core/src/base/error-kinds.ts";
import { createClient, KEYS } from "./driver.ts";
import type { Exchange, Period, Traits } from "./history.ts";
import { NOTICE_KEY } from "./return-notices.ts";
import { findAddress, type Run } from "./runs.ts";
import type { Network } from "./socket.ts";

export type Build = Pick<typeof connection, "KnownServers" | "Supervisor">;

/** The core waits this long for a vote. */
const TIMEOUT_MS = 1_000;

type ReturnTraits = Pick<Traits, "locks" | "returnMs">;

export const drawReturnTraits = (chance: Chance): ReturnTraits => ({
  locks: chance.pick([1, 1, 100, 10_000]),
  returnMs: chance.between(0, chance.pick([50, 50, 4_000, 15_000])),
});

export function drawTraits(
  chance: Chance,
  runs: readonly Run[],
  durationMs: number,
): Omit<Traits, keyof ReturnTraits> {
  const { reachableMs, readyMs } = chance.pick(runs);
  const aroundStartMs = Math.max(0, chance.between(reachableMs - 1_500, readyMs + 500));
  const drawCut = (): Period => {
    const fromMs = chance.between(0, durationMs);
    return { fromMs, toMs: fromMs + chance.between(0, chance.pick([1, 2_000, 12_000])) };
  };
  return {
    startMs: chance.pick([0, aroundStartMs, chance.between(0, durationMs)]),
    pauseMs: chance.pick([1_000, 5_000, 10_000, 10_000]),
    longestGapMs: chance.pick([400, 400, 2_000, 20_000]),
    waits: chance.odds(0.5),
    connectsEarly: chance.odds(0.5),
    isHolder: chance.odds(0.3),
    isPool: runs[0]?.address === undefined && chance.odds(0.2),
    latencyMs: chance.between(0.1, chance.pick([1, 40])),
    hasLateReadings: chance.odds(0.3),
    cuts: Array.from({ length: chance.pick([0, 0, 1, 3]) }, drawCut).sort(
      (first, second) => first.fromMs - second.fromMs,
    ),
  };
}

/** Uses a real supervisor as the core does, and records its answers. */
export class Process {
  readonly #network: Network;
  readonly #supervisor: connection.Supervisor;
  readonly #isInCluster: boolean;
  /** When the waiting call for each key began. */
  readonly #calledMs = new Map<string, number>();

  constructor({ KnownServers, Supervisor }: Build, network: Network) {
    this.#network = network;
    this.#isInCluster = network.runs[0]?.address !== undefined;
    const client = createClient(network, this.#isInCluster);
    this.#supervisor = new Supervisor(client, undefined, new KnownServers(network.clock));
  }

  start(): void {
    const { connectsEarly, isHolder } = this.#network.history.traits;
    if (connectsEarly) this.#followUserClient();
    if (isHolder) this.#watchServers();
    this.#askLater();
  }

  /** The user's client connects now, and some time after each start of a server. */
  #followUserClient(): void {
    const { clock, chance, runs } = this.#network;
    this.#supervisor.open();
    for (const { loadedMs } of runs) {
      const untilLoadedMs = loadedMs - clock.monotonicMs();
      if (untilLoadedMs > 0)
        clock.after(untilLoadedMs + chance.between(50, 2_000), () => this.#supervisor.open());
    }
  }

  #watchServers(): void {
    const { clock, history } = this.#network;
    const listener = (isOnServer: (key: string) => boolean): void => {
      for (const key of KEYS.filter(isOnServer))
        history.news.push({ atMs: clock.monotonicMs(), shard: this.#findShard(key) });
    };
    const { locks, returnMs } = history.traits;
    this.#supervisor.watchServer?.(listener, () => KEYS, {
      noticeKey: NOTICE_KEY,
      count: () => locks,
      areKeysMissing: () =>
        clock.monotonicMs() < (history.news.at(-1)?.atMs ?? -Infinity) + returnMs,
    });
  }

  #askLater(): void {
    const { clock, chance, history } = this.#network;
    clock.after(chance.between(0, history.traits.longestGapMs), () => {
      this.#ask(chance.pick(KEYS));
      this.#askLater();
    });
  }

  async #ask(key: string): Promise<void> {
    const { clock, chance, runs, history } = this.#network;
    const { pauseMs, waits } = history.traits;
    const calledMs = this.#calledMs.get(key) ?? clock.monotonicMs();
    if (waits) this.#calledMs.set(key, calledMs);
    const wait = waits ? { waitedMs: () => clock.monotonicMs() - calledMs } : undefined;
    const timeout = new AbortController();
    const cancelTimeout = clock.after(TIMEOUT_MS, () => timeout.abort(null));
    const options = {
      key,
      signal: timeout.signal,
      serverCheck: { pauseMs, wait, waitsForStart: true, keyPrefix: "" },
    };
    let reply: unknown;
    do {
      const sending = this.#supervisor.send(["EVALSHA", "sha", "1", key], options, "simulated");
      reply = await sending.catch((error) => error);
    } while (errorFields(reply).needsResend && !timeout.signal.aborted);
    cancelTimeout();

    const answer = { atMs: clock.monotonicMs(), calledMs: waits ? calledMs : Infinity };
    const { quarantinedMs, isYoung, isConnectionLost } = errorFields(reply);
    if (isConnectionLost)
      history.failures.push({ atMs: answer.atMs, address: findAddress(runs, key, answer.atMs) });
    if (quarantinedMs !== undefined && !isYoung) {
      const untilMs = answer.atMs + quarantinedMs;
      const pauses = awaitsHolders(reply) ? history.noticePauses : history.pauses;
      pauses.push({ ...answer, shard: this.#findShard(key), untilMs });
    } else if (reply && !(reply instanceof Error)) {
      history.grants.push({ ...answer, exchange: reply as Exchange });
      // Most grants stand for denials, after which a call goes on waiting.
      if (chance.odds(0.1)) this.#calledMs.delete(key);
    }
  }

  #findShard(key: string): string {
    return this.#isInCluster ? key : KEYS[0];
  }
}
