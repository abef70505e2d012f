import type { Lease } from "@redlatch/core";
import type { Process } from "../clients/process.ts";
import { commandTtlMs, type Message } from "../network/message.ts";
import type { World } from "../world.ts";
import type { KeyInquiry } from "./key-inquiry.ts";
import { nameKeys } from "./server-runs.ts";

/** How a holder has got its lease. Times are those of its monotonic clock. */
export interface TenureTerms {
  readonly process: Process;
  readonly token: string;
  readonly resources: readonly string[];
  /** Undefined for a leader, whose lease only its election knows. */
  readonly lease: Lease | undefined;
  /** The longest TTL that the holder has asked for. */
  longestTtlMs: number;
  readonly minHoldMs: number;
  /** Whether its release after a loss waits for the round in flight, so that the keys can stay for `minHoldMs`. */
  readonly finishesRound: boolean;
  /**
   * Until when Redlatch would extend the lease for work that it runs. -Infinity if it runs none, or extends nothing.
   */
  readonly renewsUntilMs: number;
}

/** A lease in one process. Unlike a belief, it is still followed after its loss. */
export interface Tenure extends TenureTerms {
  /** The last deadline of the lease. For a leader, the latest one that its commands allow. */
  deadlineMs: number;
  /** Whether it was lost before its holder was done with it. */
  isLost: boolean;
  /** Whether an event has reported its loss. */
  isTold: boolean;
  /** Why the holder is done with it. */
  end: "the release" | "the hand-over" | "close()" | undefined;
  /** When the holder was done with it, in true time. */
  endedMs: number;
  /** Whether a node was sent its release since the loss. */
  isReleaseSent: boolean;
  /** Whether a server that had its keys was replaced, as far as that concerns the loss. */
  mayComeBack: boolean;
  /** Whether the holder has sent its keys to a node since the loss. */
  hasPutBack: boolean;
  /** The last round since its loss. */
  inquiry: KeyInquiry | undefined;
}

/** Follows leases beyond their loss, and checks that each is lost once and for good. */
export class Tenures {
  readonly #world: World;
  /** The latest one with each token. A release may leave the keys to the next task. */
  readonly #latest = new Map<string, Tenure>();
  readonly #byProcess = new Map<Process, Tenure[]>();
  /** How many leases the events of each process have reported. */
  readonly #reported = new Map<Process, number>();

  constructor(world: World) {
    this.#world = world;
  }

  begin(terms: TenureTerms): void {
    const { process, token, lease, longestTtlMs } = terms;
    const tenure: Tenure = {
      ...terms,
      deadlineMs: lease
        ? readDeadlineMs(process, lease)
        : process.clock.monotonicNowMs() + longestTtlMs,
      isLost: false,
      isTold: false,
      end: undefined,
      endedMs: Infinity,
      isReleaseSent: false,
      mayComeBack: false,
      hasPutBack: false,
      inquiry: undefined,
    };
    this.#latest.set(nameKeys(process.id, token), tenure);
    this.#byProcess.set(process, [...this.#of(process), tenure]);
  }

  find(processId: string, token: string): Tenure | undefined {
    return this.#latest.get(nameKeys(processId, token));
  }

  findByLease(process: Process, lease: Lease): Tenure | undefined {
    return this.#of(process).findLast((tenure) => tenure.lease === lease);
  }

  /** Returns the lease to which a command belongs. The first commands after a loss are sent before its event. */
  noteCommand(message: Message): Tenure | undefined {
    const tenure = this.find(message.from, message.token);
    if (!tenure) return undefined;
    this.#refresh(tenure);
    if (tenure.lease || tenure.isLost) return tenure;
    if (message.readsServer) tenure.isLost = true;
    else if (message.upkeep === "extension")
      tenure.deadlineMs = tenure.process.clock.monotonicNowMs() + commandTtlMs(message);
    return tenure;
  }

  /** The holder calls `extend` with a TTL. */
  asks(process: Process, lease: Lease, ttlMs: number): void {
    const tenure = this.findByLease(process, lease);
    if (tenure && !tenure.isLost) tenure.longestTtlMs = Math.max(tenure.longestTtlMs, ttlMs);
  }

  /** The holder releases a lease, or has handed it over. */
  ends(process: Process, lease: Lease, end: NonNullable<Tenure["end"]>): void {
    const tenure = this.findByLease(process, lease);
    if (!tenure || tenure.end) return;
    tenure.end = end;
    tenure.endedMs = this.#world.nowMs;
  }

  closed(process: Process): void {
    for (const tenure of this.#of(process)) tenure.end ??= "close()";
  }

  toldOfAcquisition(process: Process): void {
    this.#reported.set(process, (this.#reported.get(process) ?? 0) + 1);
  }

  toldOfLoss(process: Process, resources: readonly string[]): void {
    const name = resources.join();
    const all = this.#of(process);
    const untold = all.filter((tenure) => !tenure.isTold && tenure.resources.join() === name);
    const tenure = untold.findLast(({ lease }) => !lease || hasLost(process, lease));
    if (tenure) {
      tenure.isTold = true;
      tenure.isLost ||= !tenure.end;
    } else if (all.length === this.#reported.get(process)) {
      // Otherwise the event may be about a lease that no checked call has returned.
      this.#world.violate("loss", `${process.id} reports a loss of ${name} once too often`);
    }
  }

  /** Reads the leases of a process again, because its code has run. */
  reconsider(process: Process): void {
    for (const tenure of this.#of(process)) this.#refresh(tenure);
  }

  /** The simulation has ended. */
  forgetAll(): void {
    this.#latest.clear();
    this.#byProcess.clear();
  }

  #refresh(tenure: Tenure): void {
    const { process, lease, token, isLost, end } = tenure;
    if (!lease || (end && !isLost)) return;
    const deadlineMs = readDeadlineMs(process, lease);
    if (deadlineMs === 0) tenure.isLost = true;
    else if (!isLost) tenure.deadlineMs = deadlineMs;
    else this.#world.violate("loss", `${process.id}'s lost lease ${token} is valid again`);
  }

  #of(process: Process): readonly Tenure[] {
    return this.#byProcess.get(process) ?? [];
  }
}

/**
 * Returns the deadline by the monotonic clock, even if it has passed. 0 once the lease is released, lost or handed
 * over.
 */
export const readDeadlineMs = (process: Process, lease: Lease): number =>
  process.clock.probe(0, -Infinity, () => lease.remainingMs());

const hasLost = (process: Process, lease: Lease): boolean =>
  readDeadlineMs(process, lease) === 0 && lease.signal.aborted;
