import type { InvariantChecker } from "../checks/invariant-checker.ts";
import type { NetworkFaults } from "../faults/network-faults.ts";
import { Link, type Wiring } from "../network/link.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import { Chance } from "../random.ts";
import type { SimulationParts } from "../simulation.ts";
import { drawClockSettings } from "../traits.ts";
import type { World } from "../world.ts";
import { Process } from "./process.ts";
import { SimulatedClient } from "./simulated-client.ts";

/** The current clients and their tasks. */
export class Clients {
  /** All clients that have ever run. */
  readonly everybody: SimulatedClient[] = [];
  readonly #parts: SimulationParts;
  readonly #world: World;
  readonly #checker: InvariantChecker;
  readonly #nodes: readonly SimulatedNode[];
  readonly #networkFaults: NetworkFaults;
  readonly #wiring: Wiring;
  /** The current client with each index. */
  readonly #places: (SimulatedClient | undefined)[] = [];
  readonly #generations = new Map<number, number>();
  readonly #tasks = new Map<SimulatedClient, number>();

  constructor(
    parts: SimulationParts,
    world: World,
    checker: InvariantChecker,
    nodes: readonly SimulatedNode[],
    networkFaults: NetworkFaults,
    wiring: Wiring,
  ) {
    this.#parts = parts;
    this.#world = world;
    this.#checker = checker;
    this.#nodes = nodes;
    this.#networkFaults = networkFaults;
    this.#wiring = wiring;
  }

  /** The number of tasks that are not done. */
  get busy(): number {
    let busy = 0;
    for (const count of this.#tasks.values()) busy += count;
    return busy;
  }

  at(index: number): SimulatedClient | undefined {
    return this.#places[index];
  }

  /** Starts the process of a client. */
  create(index: number): SimulatedClient {
    const { seed, traits, Class, options } = this.#parts;
    const generation = (this.#generations.get(index) ?? 0) + 1;
    this.#generations.set(index, generation);
    const id = generation > 1 ? `c${index + 1}'${generation}` : `c${index + 1}`;
    const world = this.#world;
    const checker = this.#checker;
    const { settings } = traits;
    const clockTraits = drawClockSettings(
      new Chance(seed, `clock of c${index}`),
      traits,
      new Chance(seed, `skew of c${index}`),
    );
    const process = new Process(world, id, clockTraits, new Chance(seed, `core of ${id}`));
    const links = this.#nodes.map((node, at) => {
      const wire = this.#networkFaults.between(index, at);
      const chance = new Chance(seed, `${id}-${node.id}`);
      return new Link(this.#wiring, process, node, wire, traits, chance);
    });
    const { clock, random } = process;
    const redlock = new Class(links, { ...options, ...settings, clock, random });
    checker.watch(process, redlock);
    const chance = new Chance(seed, id);
    const client = new SimulatedClient({
      index,
      world,
      checker,
      process,
      redlock,
      links,
      settings,
      autoExtend: options.autoExtend,
      chance,
    });
    this.everybody.push(client);
    this.#places[index] = client;
    return client;
  }

  /** Lets another process take the client's place. Its own tasks continue. */
  leave(client: SimulatedClient): void {
    this.#places[client.index] = undefined;
  }

  /** Ends the process of a client with all its tasks. */
  end(client: SimulatedClient): void {
    client.process.end();
    this.#checker.ended(client.process);
    this.#tasks.delete(client);
    this.leave(client);
  }

  /** Adds a task of a client that has to end. */
  occupy(client: SimulatedClient, task: Promise<void>): void {
    this.#tasks.set(client, (this.#tasks.get(client) ?? 0) + 1);
    const end = (): void => {
      const left = this.#tasks.get(client);
      if (left) this.#tasks.set(client, left - 1);
    };
    task.then(end, (error) => {
      end();
      client.violate("error", `${client.id}: ${String(error)}`);
    });
  }
}
