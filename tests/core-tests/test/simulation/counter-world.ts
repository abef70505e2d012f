import type { Clock, Command, Leadership, RedisNode } from "@redlatch/core";
import {
  type MemoryNodeSnapshot,
  memoryNode,
  type VirtualClock,
  virtualClock,
} from "@redlatch/testing";
import { Chance } from "@redlatch/testing/simulator";
import { CAMPAIGN, RESIGN } from "../../../../packages/core/test/scripts.ts";

export const TERM_MS = 1_000;

/** The longest way of a command or of an answer while nothing is wrong. */
const TRIP_MS = 5;

/** Slow ones still count. Late ones come when their sender may have been out of office for long. */
const LONGEST_MS = { usual: TRIP_MS, slow: TERM_MS / 4, late: 2 * TERM_MS };

/** One master, replaced now and then by a replica in some earlier state, and what its clients believe. */
export class World {
  readonly clock: VirtualClock = virtualClock();
  readonly chance: Chance;
  /** Whether anything may go wrong (any more). */
  isFaulty = true;
  /** The processes that began to lead while another one still considered itself the leader. */
  readonly overlaps: string[] = [];
  /** Of all leaders, in order. */
  readonly terms: number[] = [];
  readonly #beliefs = new Map<Process, Leadership>();
  readonly #master = memoryNode({ name: "master", clock: this.clock });
  readonly #states: MemoryNodeSnapshot[] = [this.#master.snapshot()];
  readonly #scripts: Readonly<Record<string, string>>;
  readonly #hasReplica: boolean;

  /** @param ask - The script by which candidates ask for the office. */
  constructor(seed: number, ask: string, hasReplica: boolean) {
    this.chance = new Chance(seed);
    this.#scripts = { [CAMPAIGN.sha]: ask, [RESIGN.sha]: RESIGN.lua };
    this.#hasReplica = hasReplica;
  }

  execute([, sha = "", ...args]: Command): unknown {
    const reply = String(this.#master.execute(["EVAL", this.#scripts[sha] as string, ...args]));
    this.#states.push(this.#master.snapshot());
    // Then it matters most whether the replica has heard of it.
    if (reply.startsWith("1 ") && this.isFaulty && this.chance.odds(0.2)) {
      this.clock.after(this.chance.between(0, 4 * TRIP_MS), () => this.failOver(1));
    }
    return reply;
  }

  /** A replica takes over that has not heard of the last commands. */
  failOver(behind: number = this.chance.below(this.#states.length)): void {
    const state = this.#states.at(-1 - behind);
    if (state && this.isFaulty && this.#hasReplica) this.#master.restoreSnapshot(state);
  }

  /** Somebody takes office. */
  begins(process: Process, leadership: Leadership): void {
    for (const other of this.leaders()) {
      if (other === process) continue;
      this.overlaps.push(`${process.name} beside ${other.name} at ${Math.round(this.clock.now)}`);
    }
    this.#beliefs.set(process, leadership);
    this.terms.push(leadership.term);
  }

  /** Who believes in itself. */
  leaders(): Process[] {
    return [...this.#beliefs.keys()].filter(
      (process) => !process.isDead && !this.#beliefs.get(process)?.signal.aborted,
    );
  }

  /** How long a command or an answer is on its way. */
  tripMs(): number {
    const way = this.isFaulty ? this.chance.weighted({ usual: 16, slow: 3, late: 1 }) : "usual";
    return this.chance.between(1, LONGEST_MS[way]);
  }
}

/** A process with a clock of its own. It may stand still, or die between any two steps. */
export class Process {
  readonly name: string;
  isDead = false;
  readonly #world: World;
  /** How fast its clock runs. */
  readonly #rate: number;
  #frozenUntilMs = 0;
  #cutOffUntilMs = 0;

  constructor(world: World, name: string) {
    this.#world = world;
    this.name = name;
    this.#rate = world.chance.between(0.996, 1.004);
  }

  readonly clock: Clock = {
    monotonicMs: () => this.#world.clock.now * this.#rate,
    wallMs: () => this.#world.clock.wallMs() + this.#world.clock.now * (this.#rate - 1),
    // Never at once, or rounding could keep a timer from ever reaching its time.
    after: (ms, callback) =>
      this.#world.clock.after(Math.max(ms / this.#rate, 0.001), () => this.#step(callback)),
  };

  readonly node: RedisNode = { name: "master", send: (command) => this.#send(command) };

  freeze(ms: number): void {
    this.#frozenUntilMs = this.#world.clock.now + ms;
  }

  /** Lets none of its commands arrive. */
  cutOff(ms: number): void {
    this.#cutOffUntilMs = this.#world.clock.now + ms;
  }

  #step(callback: () => void): void {
    if (this.isDead) return;
    const frozenMs = this.#world.isFaulty ? this.#frozenUntilMs - this.#world.clock.now : 0;
    if (frozenMs <= 0) callback();
    else this.#world.clock.after(frozenMs, () => this.#step(callback));
  }

  /** A command may be lost, lose its answer, or be sent again by the driver after that. */
  #send(command: Command): Promise<unknown> {
    const { clock, chance, isFaulty } = this.#world;
    if (isFaulty && clock.now < this.#cutOffUntilMs) return new Promise(() => {});
    const fate = isFaulty
      ? chance.weighted({ fine: 17, lost: 1, unanswered: 1, repeated: 1 })
      : "fine";
    return new Promise((resolve) => {
      const execute = (isAnswered: boolean): void => {
        clock.after(this.#world.tripMs(), () => {
          // What was sent in the time of faults is not executed after it.
          if (isFaulty && !this.#world.isFaulty) return;
          const reply = this.#world.execute(command);
          if (!isAnswered) return;
          clock.after(this.#world.tripMs(), () => this.#step(() => resolve(reply)));
        });
      };
      if (fate === "unanswered" || fate === "repeated") execute(false);
      if (fate === "fine" || fate === "repeated") execute(true);
    });
  }
}
