import { MemoryNode, type MemoryNodeSnapshot, type NodeReply } from "../../redis/memory-node.ts";
import { splitExchange } from "../network/beats.ts";
import type { Message } from "../network/message.ts";
import type { World } from "../world.ts";
import { NodeClock } from "./node-clock.ts";
import { NodeFences } from "./node-fences.ts";
import { NodeKeys } from "./node-keys.ts";
import { damageLines, isLine, type LineDamage, withoutLine } from "./node-lines.ts";
import { isMarker } from "./restart-guard.ts";

/** What a node still has after a crash: all keys, none, or all but those of the last milliseconds. */
export type Survival = "all" | "none" | number;

/** Observes what happens on nodes. */
export interface NodeWitness {
  /** A command is going to be executed, or data is going to be lost. */
  beforeChange(keys: readonly string[]): void;
  executed(node: SimulatedNode, message: Message, reply: NodeReply): void;
  /** Data was lost, or the clock was set. */
  suffered(node: SimulatedNode): void;
}

/** A node of the simulation: a memory node with its own clock, which can hang and crash. */
export class SimulatedNode {
  readonly id: string;
  readonly memory: MemoryNode;
  readonly clock: NodeClock;
  readonly keys: NodeKeys;
  readonly fences: NodeFences;
  readonly #world: World;
  readonly #witness: NodeWitness;
  #state: "up" | "hung" | "down" = "up";
  #refusesKeys = false;
  #run = 0;
  readonly #replacementListeners: (() => void)[] = [];
  #waiting: Message[] = [];
  readonly #subscribers = new Map<string, Set<() => boolean>>();

  constructor(world: World, witness: NodeWitness, id: string, rate: number, wallAtStartMs: number) {
    this.#world = world;
    this.#witness = witness;
    this.id = id;
    this.clock = new NodeClock(world, rate, wallAtStartMs);
    const publish = (channel: string): number => {
      const subscribers = this.#subscribers.get(channel) ?? new Set();
      // Removes subscribers whose process has ended.
      for (const told of subscribers) if (!told()) subscribers.delete(told);
      return subscribers.size;
    };
    this.memory = new MemoryNode(id, this.clock, publish, { declaredKeysOnly: true });
    this.fences = new NodeFences(this.memory);
    this.keys = new NodeKeys(
      this.memory,
      this.clock,
      (key) => !this.fences.has(key) && !isMarker(key) && !isLine(key),
    );
  }

  get state(): "up" | "hung" | "down" {
    return this.#state;
  }

  /** Whether it answers, but sets no keys. */
  get refusesKeys(): boolean {
    return this.#refusesKeys;
  }

  /** How often a restart or failover has replaced its server. */
  get run(): number {
    return this.#run;
  }

  onReplacement(listener: () => void): void {
    this.#replacementListeners.push(listener);
  }

  /** A command has arrived. */
  receive(message: Message): void {
    if (this.#state === "up") this.#execute(message);
    else if (this.#state === "hung") this.#waiting.push(message);
    else message.refused(new Error(`connect ECONNREFUSED ${this.id}`));
  }

  /** Calls `told` for each message on a channel, until it returns false. The node has to be up. */
  subscribe(channel: string, told: () => boolean): () => void {
    const subscribers = this.#subscribers.getOrInsertComputed(channel, () => new Set());
    subscribers.add(told);
    return () => subscribers.delete(told);
  }

  hang(): void {
    if (this.#state !== "up") return;
    this.#state = "hung";
    this.#world.log(this.id, "hangs");
  }

  /** Ends {@link hang}. Executes the commands that were held back, in order. */
  resume(): void {
    if (this.#state !== "hung") return;
    this.#state = "up";
    this.#world.log(this.id, "resumes");
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const message of waiting) this.receive(message);
  }

  refuseKeys(refuses: boolean): void {
    this.#refusesKeys = refuses;
    this.#world.log(this.id, refuses ? "runs out of memory" : "has free memory again");
  }

  crash(): void {
    if (this.#state === "down") return;
    this.#state = "down";
    this.#world.log(this.id, "crashes");
    for (const message of this.#waiting) message.refused(new Error(`read ECONNRESET ${this.id}`));
    this.#waiting = [];
  }

  /** Restarts after a crash with all keys, none, or those of a snapshot. */
  restart(survived: "all" | "none" | MemoryNodeSnapshot): void {
    if (this.#state !== "down") return;
    this.#state = "up";
    const what = typeof survived === "string" ? survived : "older";
    this.#world.log(this.id, "restarts with", `${what} keys`);
    this.#suffer(() => {
      this.memory.restart({ persistence: survived === "all" ? "all" : "none" });
      if (typeof survived !== "string") this.memory.restoreSnapshot(survived);
    });
    this.#beginRun();
  }

  /** Lets a replica take over behind the same address, and then the node again, which has not restarted. */
  failOver(replica: MemoryNodeSnapshot): void {
    if (this.#state !== "up") return;
    this.#world.log(this.id, "fails over, and back with older keys");
    this.#suffer(() => this.memory.failOver(replica));
    this.#beginRun();
  }

  flush(): void {
    if (this.#state !== "up") return;
    this.#world.log(this.id, "FLUSHALL");
    this.#suffer(() => this.memory.flush());
  }

  damageLines(damage: LineDamage): (() => void) | undefined {
    this.#world.log(this.id, "lines are", damage);
    return damageLines(this.memory, damage);
  }

  flushScripts(): void {
    this.#world.log(this.id, "SCRIPT FLUSH");
    this.memory.flushScripts();
  }

  jump(byMs: number): void {
    this.#world.log(this.id, "wall clock jumps by", byMs);
    this.#suffer(() => this.clock.jump(byMs));
  }

  runAt(rate: number): void {
    this.#world.log(this.id, "clock runs at", rate);
    this.#suffer(() => this.clock.runAt(rate));
  }

  #beginRun(): void {
    this.#run++;
    for (const listener of this.#replacementListeners) listener();
  }

  #suffer(disaster: () => void): void {
    this.#witness.beforeChange([...this.keys.all()].map(([key]) => key));
    this.keys.suffer(this.#world.nowMs, disaster);
    this.fences.suffered();
    this.#witness.suffered(this);
  }

  #execute(message: Message): void {
    this.#witness.beforeChange(message.keys);
    const reply = this.#replyTo(message);
    for (const [part, partReply] of splitExchange(message, withoutLine(reply)))
      this.#witness.executed(this, part, partReply);
    message.executed(reply);
  }

  #replyTo({ kind, command }: Message): NodeReply {
    if (this.#refusesKeys && kind === "acquire") return new Error(OUT_OF_MEMORY);
    try {
      return this.memory.execute(command);
    } catch (error) {
      return error as Error;
    }
  }
}

const OUT_OF_MEMORY = "OOM command not allowed when used memory > 'maxmemory'.";
