import type { RedisNode } from "../base/redis-node.ts";
import type { Clock } from "../runtime/clock.ts";
import { CommandOptions } from "./command-options.ts";
import { getKnownScripts, type KnownScripts } from "./known-scripts.ts";
import type { NodeHealth } from "./node-health.ts";
import type { ScriptForm } from "./script.ts";

/** How long a command has to reach its node before it may be cancelled, in milliseconds. */
const DELIVERY_MS = 200;

/** A command that is sent this long after its round began has waited for an earlier one. */
const WAITED_MS = 10;

/** Why a command was cancelled. */
export const CANCELLED: Error = new Error("cancelled: its answer was no longer needed");

/** Where a command goes, and for which round. */
export interface CommandTarget {
  readonly node: RedisNode;
  readonly health: NodeHealth;
  readonly clock: Clock;
  /** Identifies the round. */
  readonly round: object;
  readonly timeoutMs: number;
}

/**
 * In Workers: the options of a round's command to one node. A Worker has six connections, and the commands for a hung or
 * distant node would fill them. So a command whose answer is not needed is cancelled, except for one to each node, which
 * shows whether the node works.
 */
export class CancellableOptions extends CommandOptions {
  readonly #target: CommandTarget;
  readonly #knownScripts: KnownScripts;
  /** When its round began and when it was sent, by the monotonic clock. */
  readonly #startMs: number;
  #sentMs: number | undefined;
  #state: "needed" | "not needed" | "cancelled" | "ended" = "needed";
  #cancelTimer: (() => void) | undefined;

  constructor(key: string, target: CommandTarget) {
    super(key);
    this.#target = target;
    this.#knownScripts = getKnownScripts(target.node, target.clock);
    this.#startMs = target.clock.monotonicMs();
  }

  /** How long it had to wait for the answer to an earlier command. 0 until it is sent. */
  get waitedMs(): number {
    const waitedMs = (this.#sentMs ?? this.#startMs) - this.#startMs;
    return waitedMs < WAITED_MS ? 0 : waitedMs;
  }

  get isCancelled(): boolean {
    return this.#state === "cancelled";
  }

  override chooseForm(sha: string): ScriptForm {
    return this.#knownScripts.chooseForm(sha, this.#target.timeoutMs);
  }

  override noteRun(sha: string, form: ScriptForm): void {
    this.#knownScripts.noteRun(sha, form);
  }

  override noteUnknownScript(): void {
    this.#knownScripts.noteLoss();
  }

  override noteSend(node: RedisNode, serial: number): void {
    super.noteSend(node, serial);
    this.#sentMs = this.#target.clock.monotonicMs();
    this.#scheduleCancellation();
  }

  /** Notes that the round has enough votes without this one. */
  noteNotNeeded(): void {
    if (this.#state === "needed") this.#state = "not needed";
    this.#scheduleCancellation();
  }

  /** Notes that its time has passed. If the node had only a part of that time, this says nothing about the node. */
  noteTimeout(): void {
    const hasWaited = this.#sentMs === undefined || this.waitedMs > 0;
    if (this.#state === "not needed" && hasWaited) this.#state = "cancelled";
  }

  /** Notes that the node has voted, or has reached its timeout. */
  end(): void {
    const { health, round } = this.#target;
    this.#state = "ended";
    this.#cancelTimer?.();
    health.endStraggler(round);
  }

  #scheduleCancellation(): void {
    if (this.#state !== "not needed" || this.#sentMs === undefined) return;
    const { clock, health, round, timeoutMs } = this.#target;
    const sentMs = this.#sentMs;
    this.#cancelTimer?.();
    this.#cancelTimer = clock.after(Math.max(0, sentMs + DELIVERY_MS - clock.monotonicMs()), () => {
      if (health.keepStraggler(round, sentMs + timeoutMs)) return;
      this.#state = "cancelled";
      this.abort(CANCELLED);
    });
  }
}
