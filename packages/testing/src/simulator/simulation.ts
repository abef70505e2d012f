import type { LeaseHandle, RedlockOptions } from "@redlatch/core";
import { FinalChecks } from "./checks/final-checks.ts";
import { InvariantChecker } from "./checks/invariant-checker.ts";
import { Clients } from "./clients/clients.ts";
import type { SimulatedClient } from "./clients/simulated-client.ts";
import { adopt, type Section, type Surroundings, work } from "./clients/workload.ts";
import type { Drain } from "./drain.ts";
import { planEndMs } from "./faults/draw-plan.ts";
import type { Fault } from "./faults/fault.ts";
import { NetworkFaults } from "./faults/network-faults.ts";
import { schedule, type Victims } from "./faults/schedule-faults.ts";
import type { Wiring } from "./network/link.ts";
import type { RedlockClass, Scripts } from "./network/scripts.ts";
import { trustAll } from "./nodes/restart-guard.ts";
import { SimulatedNode } from "./nodes/simulated-node.ts";
import { Chance } from "./random.ts";
import { drawNodeRate, drawNodeWallMs, type Traits } from "./traits.ts";
import { World } from "./world.ts";

/** The parts of a simulation. */
export interface SimulationParts {
  readonly seed: number;
  readonly Class: RedlockClass;
  readonly scripts: Scripts;
  readonly traits: Traits;
  readonly plan: readonly Fault[];
  readonly acquisitions: number;
  readonly options: Omit<RedlockOptions, "clock" | "random" | "signal">;
  readonly section: Section | undefined;
  readonly program: ((client: SimulatedClient) => Promise<void>) | undefined;
  readonly excusesLostData: boolean;
  readonly drain: Drain;
}

/** How long clients may take to finish their work after the last fault. Over slow links it can take a minute. */
const PATIENCE_MS = 120_000;

/** A running simulation. */
export class Simulation implements Victims, Surroundings {
  readonly world: World;
  readonly checker: InvariantChecker;
  readonly nodes: SimulatedNode[] = [];
  readonly networkFaults: NetworkFaults;
  readonly #parts: SimulationParts;
  readonly #clients: Clients;
  readonly #finalChecks: FinalChecks;
  readonly #deliveries: Chance;
  /** How likely a handle is delivered twice, and a used one again. With half of the seeds never. */
  readonly #redelivery: number;
  #stopping = false;
  /** The number of processes that will start, and of handles on their way. */
  #coming = 0;

  constructor(parts: SimulationParts) {
    const { traits, scripts } = parts;
    const world = new World(parts.drain);
    const { nodes } = this;
    const checker = new InvariantChecker(world, nodes, traits, parts.excusesLostData);
    // One more client, which is added at the end.
    const networkFaults = new NetworkFaults(traits.clients + 1, traits.nodes);
    const wiring: Wiring = {
      world,
      witness: checker.commands,
      scripts,
      lastArrivalMs: 0,
      lastReplyMs: 0,
    };
    const clients = new Clients(parts, world, checker, nodes, networkFaults, wiring);
    this.#parts = parts;
    this.world = world;
    this.checker = checker;
    this.networkFaults = networkFaults;
    this.#clients = clients;
    this.#deliveries = new Chance(parts.seed, "deliveries");
    this.#redelivery = this.#deliveries.pick([0, 0.5]);
    this.#finalChecks = new FinalChecks({ world, checker, nodes, clients, wiring, traits });
    for (let index = 0; index < traits.nodes; index++) nodes.push(this.#createNode(index));
  }

  get resources(): readonly string[] {
    return this.#parts.traits.resources;
  }

  get section(): Section | undefined {
    return this.#parts.section;
  }

  get checksServers(): boolean {
    return this.#parts.traits.checksServers === true;
  }

  isStopping(): boolean {
    return this.#stopping;
  }

  client(index: number): SimulatedClient | undefined {
    return this.#clients.at(index);
  }

  async run(): Promise<void> {
    const { plan, traits, program } = this.#parts;
    await trustAll(this.#parts.Class, this.nodes, traits.settings);
    for (const fault of plan) schedule(fault, this);
    for (let index = 0; index < traits.clients; index++) this.#start(index);
    const quietMs = planEndMs(plan);
    await this.#until("acquisitions", quietMs, () => this.#isDone(quietMs, program !== undefined));
    this.#stopping = true;
    await this.#until("end of work", this.world.nowMs, () => this.#open() === 0);
    await this.#finalChecks.probe();
    await this.#until("lock for a new client", this.world.nowMs, () => this.#open() === 0);
    await this.#finalChecks.outliveFences();
    await this.#until("lock without fences", this.world.nowMs, () => this.#open() === 0);
    await this.#finalChecks.quiesce();
    await this.#finalChecks.close();
    this.world.isOver = true;
    this.checker.forget();
  }

  crash(client: SimulatedClient, afterMs: number): void {
    this.world.log(client.id, "crashes");
    this.#clients.end(client);
    this.#startLater(client.index, afterMs);
  }

  close(client: SimulatedClient, graceMs: number): void {
    if (client.isClosed) return;
    this.#clients.leave(client);
    this.#clients.occupy(client, client.close(graceMs));
    this.#startLater(client.index, 1);
  }

  send(handle: LeaseHandle, from: SimulatedClient): void {
    const { chance } = from;
    const { clients, link, settings } = this.#parts.traits;
    const place = chance.below(clients);
    const delayMs = chance.uniform() ** 2 * settings.ttlMs;
    this.#deliver(handle, place, delayMs);
    if (!this.deliversAgain()) return;
    // The copy arrives at the same moment, while the commands of the first call are on their way, or during its lease.
    const laterMs = this.#deliveries.pick([0, link.typicalDelayMs * 2, settings.ttlMs]);
    const copyDelayMs = delayMs + this.#deliveries.uniform() * laterMs;
    this.#deliver(handle, this.#deliveries.below(clients), copyDelayMs);
  }

  deliversAgain(): boolean {
    return this.#deliveries.odds(this.#redelivery);
  }

  #deliver(handle: LeaseHandle, place: number, delayMs: number): void {
    this.#coming++;
    this.world.at(this.world.nowMs + delayMs, () => {
      this.#coming--;
      const to = this.#clients.at(place);
      to?.process.deliver(() => {
        if (!to.isClosed) this.#clients.occupy(to, adopt(to, this, handle));
      });
    });
  }

  #isDone(quietMs: number, isProgram: boolean): boolean {
    if (isProgram) return this.#open() === 0 && this.world.nowMs >= quietMs;
    return this.checker.acquisitions >= this.#parts.acquisitions && this.world.nowMs >= quietMs;
  }

  /** The number of things that are not done yet. */
  #open(): number {
    return this.#coming + this.#clients.busy;
  }

  /** Runs events until something is done. Reports a violation if that takes too long. */
  async #until(what: string, fromMs: number, isDone: () => boolean): Promise<boolean> {
    const limitMs = fromMs + PATIENCE_MS;
    await this.world.run(() => this.world.nowMs > limitMs || isDone());
    if (isDone()) return true;
    const before = this.world.violations.length;
    this.checker.operations.expectProgress();
    if (this.world.violations.length === before) {
      const why =
        this.world.nowMs > limitMs
          ? `within ${PATIENCE_MS} ms`
          : "though nothing is left to happen: did something wait for anything but the simulation?";
      this.world.violate("progress", `no ${what} ${why}`);
    }
    return false;
  }

  #startLater(index: number, afterMs: number): void {
    this.#coming++;
    this.world.at(this.world.nowMs + afterMs, () => {
      this.#coming--;
      if (!this.#stopping) this.#start(index);
    });
  }

  #start(index: number): void {
    const { program, traits } = this.#parts;
    const client = this.#clients.create(index);
    if (program) {
      this.#begin(client, 0, () => this.#runProgram(client, program));
      return;
    }
    for (let task = 0; task < traits.tasks; task++) {
      this.#begin(client, client.chance.uniform(), () => work(client, this));
    }
  }

  /** Lets a client start a task in a new turn. */
  #begin(client: SimulatedClient, afterMs: number, task: () => Promise<void>): void {
    this.#coming++;
    this.world.at(this.world.nowMs + afterMs, () => {
      this.#coming--;
      client.process.deliver(() => this.#clients.occupy(client, task()));
    });
  }

  async #runProgram(
    client: SimulatedClient,
    program: (client: SimulatedClient) => Promise<void>,
  ): Promise<void> {
    try {
      await program(client);
    } catch (error) {
      client.violate("error", `${client.id}'s program failed: ${String(error)}`);
    }
  }

  #createNode(index: number): SimulatedNode {
    const { seed, scripts, traits } = this.#parts;
    const id = `n${index + 1}`;
    const chance = new Chance(seed, id);
    const wallMs = drawNodeWallMs(chance, traits, new Chance(seed, `skew of ${id}`));
    const rate = drawNodeRate(chance, traits);
    const node = new SimulatedNode(this.world, this.checker.executions, id, rate, wallMs);
    for (const text of scripts.texts) node.memory.execute(["SCRIPT", "LOAD", text]);
    return node;
  }
}
