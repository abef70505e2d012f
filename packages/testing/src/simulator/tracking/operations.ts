import type { Process } from "../clients/process.ts";
import type { World } from "../world.ts";
import type { Attempt } from "./attempts.ts";
import { Periods } from "./periods.ts";

/** The calls that a client may wait for. */
export type OperationKind =
  | "acquire"
  | "tryAcquire"
  | "extend"
  | "extend by"
  | "release"
  | "late release"
  | "restore"
  | "close"
  | "using ends";

/** A call of the library, and what it has promised. */
export interface Operation {
  readonly kind: OperationKind;
  readonly process: Process;
  readonly keys: readonly string[];
  readonly startedMs: number;
  /** When it began, in true time. */
  readonly calledMs: number;
  /** When it began, by the monotonic clock of its process. */
  readonly monotonicMs: number;
  /** How long it may take, in milliseconds during which the process runs. */
  boundMs: number;
  /** When its commands may have waited behind others that were answered. That time comes on top of `boundMs`. */
  backlog: Periods | undefined;
  /** How long it may wait, by the monotonic clock. */
  readonly waitMs: number;
  /** Whether other calls of its process come first, and when this last was so. */
  isBlocked: boolean;
  blockedMs: number;
  /** How long it may leave free resources to earlier calls that want more. */
  heldUpMs: number;
  /** The number of its attempts, and the last one. */
  attempts: number;
  lastAttempt: Attempt | undefined;
  /** How often it has waited between them. */
  pauses: number;
  /** The last attempt after which it has waited. */
  sleptAfter: Attempt | undefined;
  /** Whether all counted attempts are certainly its own. */
  isCounted: boolean;
  isSettled: boolean;
}

/** For timers that are late, and turns that take some time. */
const SLACK_MS = 3;

/** Checks that every promise settles in time. */
export class Operations {
  readonly #world: World;
  readonly #open = new Set<Operation>();
  /** The calls in the local queue of each process, oldest first. */
  readonly #queues = new Map<Process, Operation[]>();

  constructor(world: World) {
    this.#world = world;
  }

  /** The number of pending calls. */
  get open(): number {
    return this.#open.size;
  }

  start(
    kind: OperationKind,
    process: Process,
    keys: readonly string[],
    boundMs: number,
    waitMs = 0,
  ): Operation {
    const startedMs = process.ranMs;
    const operation: Operation = {
      kind,
      process,
      keys,
      startedMs,
      calledMs: this.#world.nowMs,
      monotonicMs: process.clock.monotonicNowMs(),
      boundMs: boundMs + SLACK_MS,
      backlog: new Periods(),
      waitMs,
      isBlocked: false,
      heldUpMs: 0,
      blockedMs: startedMs,
      attempts: 0,
      pauses: 0,
      lastAttempt: undefined,
      sleptAfter: undefined,
      isCounted: true,
      isSettled: false,
    };
    this.#open.add(operation);
    if (kind === "acquire") this.#queues.getOrInsert(process, []).push(operation);
    return operation;
  }

  /** A node has answered a command of this process. Until now, later commands may have waited behind it. */
  noteAnswer(process: Process, sentAtMs: number): void {
    for (const { process: caller, backlog, calledMs, waitMs } of this.#open) {
      if (caller !== process) continue;
      // Before `waitMs` is over, a longer round only leaves time for fewer attempts.
      backlog?.add(Math.max(sentAtMs, calledMs + waitMs), this.#world.nowMs);
    }
  }

  /** The promise of a call has settled. */
  settle(operation: Operation): void {
    operation.isSettled = true;
    this.#open.delete(operation);
    this.#expectInTime(operation);
  }

  /** Returns the calls of a process that wait in its local queue, oldest first. */
  waitingIn(process: Process): Operation[] {
    return this.#queues.get(process) ?? [];
  }

  /** Returns whether a call of this kind is pending that uses one of the keys. */
  isOpen(kind: OperationKind, process: Process, keys: readonly string[]): boolean {
    return this.findOpen(kind, process, keys).length > 0;
  }

  /** Returns the pending calls of this kind that use one of the keys. */
  findOpen(kind: OperationKind, process: Process, keys: readonly string[]): Operation[] {
    return [...this.#open].filter(
      (operation) =>
        operation.kind === kind && operation.process === process && shareKey(operation.keys, keys),
    );
  }

  /** Removes settled calls from the local queue. */
  sweep(process: Process): void {
    const queue = this.#queues.get(process);
    if (!queue?.some(({ isSettled }) => isSettled)) return;
    this.#queues.set(
      process,
      queue.filter(({ isSettled }) => !isSettled),
    );
  }

  /** The waiting calls were told to stop, so their promises have to settle now. */
  hurry(process: Process): void {
    for (const operation of this.#open) {
      const waits = operation.kind === "acquire" || operation.kind === "tryAcquire";
      if (operation.process !== process || !waits) continue;
      const boundMs = process.ranMs - operation.startedMs + SLACK_MS;
      operation.boundMs = Math.min(findBoundMs(operation), boundMs);
      operation.backlog = undefined;
    }
  }

  /** A process has ended, so nobody waits for its promises. */
  forget(process: Process): void {
    for (const operation of this.#open) {
      if (operation.process === process) this.#open.delete(operation);
    }
    this.#queues.delete(process);
  }

  /** Reports calls that have been pending for too long. */
  expectProgress(): void {
    for (const operation of this.#open) {
      if (this.#expectInTime(operation)) continue;
      this.#open.delete(operation);
    }
  }

  #expectInTime(operation: Operation): boolean {
    const { process, kind, keys, startedMs } = operation;
    const boundMs = findBoundMs(operation);
    const tookMs = process.ranMs - startedMs;
    if (tookMs <= boundMs) return true;
    const what = `${process.id}'s ${kind} of ${keys.join("+")}`;
    const bound = `${tookMs.toFixed(2)} ms, the bound is ${boundMs.toFixed(2)} ms`;
    this.#world.violate("bound", `${what} takes ${bound}`);
    return false;
  }
}

const findBoundMs = ({ boundMs, backlog }: Operation): number => boundMs + (backlog?.totalMs ?? 0);

/**
 * Returns whether an earlier call has to get its keys first: it does not wait for a key that the later one does not
 * want.
 */
export const comesBefore = (earlier: Operation, later: Operation): boolean =>
  earlier.keys.every((key) => later.keys.includes(key));

/** Returns whether two calls use the same key. */
export const shareKey = (a: readonly string[], b: readonly string[]): boolean =>
  a.some((key) => b.includes(key));
