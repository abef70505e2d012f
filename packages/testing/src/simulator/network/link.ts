import type { Command, RedisNode, SendOptions } from "@redlatch/core";
import type { ReplacementListener, ServerCheck } from "@redlatch/core/internal";
import type { NodeReply } from "../../redis/memory-node.ts";
import type { Process } from "../clients/process.ts";
import type { Disturbance, Fate, MessageKind } from "../faults/fault.ts";
import type { Wire } from "../faults/network-faults.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Chance } from "../random.ts";
import type { Traits } from "../traits.ts";
import type { World } from "../world.ts";
import { Answer } from "./answer.ts";
import { splitExchange, splitMessage } from "./beats.ts";
import { CommandReader, type Message, type Purpose } from "./message.ts";
import type { Scripts } from "./scripts.ts";
import { ServerWatch } from "./server-watch.ts";

/** How a connection behaves without faults. */
export interface LinkSettings {
  readonly leastDelayMs: number;
  /** The delay above the minimum. A few times this value at most. */
  readonly typicalDelayMs: number;
  /** Messages arrive in the order in which they were sent, as over one TCP connection. */
  readonly ordered: boolean;
  /** A command is cancelled when its signal aborts. */
  readonly honoursAbort: boolean;
  /** If no answer comes: how likely the driver rejects after some time, instead of never settling. */
  readonly rejects: number;
}

/** Observes all messages that are lost or late. */
export interface LinkWitness {
  sent(message: Message, node: SimulatedNode): void;
  /** The sender did not learn the result of a message in time, now at the latest. */
  troubled(message: Message, node: SimulatedNode): void;
  answered(message: Message, node: SimulatedNode, reply: NodeReply): void;
}

/** Faults that a link may have for a while. */
export interface Impairment extends Disturbance {
  readonly blocks?: "both" | "requests" | "replies";
}

/** What all links of a simulation share. */
export interface Wiring {
  readonly world: World;
  readonly witness: LinkWitness;
  readonly scripts: Scripts;
  /** When the last request that is on its way will arrive. */
  lastArrivalMs: number;
  /** The same for replies. */
  lastReplyMs: number;
}

/** The connection between a client and a node. It is the RedisNode that the core uses. */
export class Link implements RedisNode {
  readonly name: string;
  readonly ordered?: boolean;
  readonly subscribe?: NonNullable<RedisNode["subscribe"]>;
  readonly watchServer?: (listener: ReplacementListener) => () => void;
  readonly #serverWatch: ServerWatch | undefined;
  readonly #wire: Wire;
  readonly #wiring: Wiring;
  readonly #process: Process;
  readonly #node: SimulatedNode;
  readonly #linkSettings: LinkSettings;
  readonly #chance: Chance;
  readonly #reader: CommandReader;
  readonly #sent: Record<MessageKind, number>;
  #lastArrivalMs = 0;
  #lastReplyMs = 0;
  /** The keys and arguments of the last command whose script the node did not know. */
  #unknown: string | undefined;
  #unknownMs = 0;

  constructor(
    wiring: Wiring,
    process: Process,
    node: SimulatedNode,
    wire: Wire,
    { link, tells, checksServers, settings }: Traits,
    chance: Chance,
  ) {
    this.#wire = wire;
    this.name = node.id;
    this.#wiring = wiring;
    this.#process = process;
    this.#node = node;
    this.#linkSettings = link;
    if (tells) {
      this.ordered = link.ordered;
      this.subscribe = (channel, listener) => this.#subscribe(channel, listener);
    }
    this.#chance = chance;
    this.#reader = new CommandReader(wiring.scripts);
    this.#sent = { acquire: 0, extend: 0, release: 0, look: 0, check: 0, other: 0 };
    if (checksServers) {
      const watch = this.#createWatch(settings.ttlMs);
      this.#serverWatch = watch;
      this.watchServer = (listener) => watch.watch(listener);
    }
  }

  /** The number of listeners that wait for another server. */
  get listeners(): number {
    return this.#serverWatch?.listeners ?? 0;
  }

  send(command: Command, options: SendOptions): Promise<unknown> {
    this.#process.touch();
    return new Promise((resolve, reject) => {
      const { world } = this.#wiring;
      const purpose = this.#reader.read(command);
      const fate = this.#drawFate(purpose.kind);
      const answer = new Answer(resolve, reject);
      if (this.#linkSettings.honoursAbort) answer.endWith(options.signal);
      // The published types lack this member.
      const { serverCheck } = options as { readonly serverCheck?: ServerCheck };
      const message = this.#message(command, purpose, fate, answer, serverCheck);
      for (const part of splitMessage(message)) this.#wiring.witness.sent(part, this.#node);
      if (fate.loseRequest) return this.#lose(message, "request", answer);
      const arrivesMs = this.#arrival(world.nowMs + this.#delayMs() + (fate.delayRequestMs ?? 0));
      world.at(arrivesMs, () => this.#node.receive(message));
      if (fate.duplicateAfterMs !== undefined) {
        const duplicate = { ...message, unasked: true, executed: nothing, refused: nothing };
        world.at(arrivesMs + fate.duplicateAfterMs, () => this.#node.receive(duplicate));
      }
      const lastMs = arrivesMs + (fate.duplicateAfterMs ?? 0);
      this.#wiring.lastArrivalMs = Math.max(this.#wiring.lastArrivalMs, lastMs);
    });
  }

  #createWatch(ttlMs: number): ServerWatch {
    const { world } = this.#wiring;
    const longestMs = ttlMs * this.#chance.pick([0.02, 0.1, 0.1, 0.5, Infinity]);
    return new ServerWatch(world, this.#process, this.#node, {
      works: () =>
        this.#node.state === "up" && !this.#blocks("requests") && !this.#blocks("replies"),
      reconnectMs: () => this.#delayMs() + longestMs * this.#chance.between(0.1, 1),
      onNotice: () => {
        world.log(this.#process.id, "finds another server behind", this.name);
        this.#process.lastNoticeMs = world.nowMs;
      },
    });
  }

  #message(
    command: Command,
    purpose: Purpose,
    fate: Fate,
    answer: Answer,
    serverCheck: ServerCheck | undefined,
  ): Message {
    const { world, witness, scripts } = this.#wiring;
    const message: Message = {
      ...purpose,
      upkeep: scripts.upkeep.get(command[1] as string),
      readsServer: serverCheck?.lostKeys !== undefined,
      asksForNewLock: (serverCheck?.pauseMs ?? 0) > 0,
      command,
      from: this.#process.id,
      sentAtMs: world.nowMs,
      isResent: this.#takeResend(command),
      unasked: false,
      ordered: this.ordered === true,
      executed: (reply) => {
        if (fate.loseReply || this.#blocks("replies")) return this.#lose(message, "reply", answer);
        const replyArrivesMs = this.#replyAt(fate.delayReplyMs ?? 0);
        this.#wiring.lastReplyMs = Math.max(this.#wiring.lastReplyMs, replyArrivesMs);
        const { run } = this.#node;
        const read = (): NodeReply => this.#checkServer(reply, run, serverCheck);
        world.at(replyArrivesMs, () => this.#settle(message, answer, read));
      },
      refused: (error) => {
        for (const part of splitMessage(message)) witness.troubled(part, this.#node);
        world.at(world.nowMs + this.#delayMs(), () => this.#settle(message, answer, () => error));
      },
    };
    return message;
  }

  /**
   * Returns whether a command repeats one whose script the node did not know. Behind the text, it has only the hash.
   */
  #takeResend(command: Command): boolean {
    const isInTime = this.#wiring.world.nowMs === this.#unknownMs;
    if (!isInTime || command.slice(2).join() !== this.#unknown) return false;
    this.#unknown = undefined;
    return true;
  }

  /** Messages may be lost, arrive twice, or arrive without a release. */
  #subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    this.#process.touch();
    const { world } = this.#wiring;
    let end: (() => void) | undefined;
    const hear = (): void => {
      if (end) this.#process.deliver(listener);
    };
    const tell = (): boolean => {
      if (this.#process.state === "ended") return false;
      if (this.#chance.odds(LOST_MESSAGES) || this.#blocks("replies")) return true;
      world.at(world.nowMs + this.#delayMs(), hear);
      if (this.#chance.odds(SECOND_MESSAGES)) world.at(world.nowMs + this.#delayMs() * 9, hear);
      return true;
    };
    return new Promise((resolve, reject) => {
      world.at(world.nowMs + this.#delayMs(), () => {
        const isDenied = this.#node.state !== "up" || this.#chance.odds(DENIED_SUBSCRIPTIONS);
        if (!isDenied) end = this.#node.subscribe(channel, tell);
        world.at(world.nowMs + this.#delayMs(), () =>
          this.#process.deliver(() => {
            if (isDenied) reject(new Error("NOPERM No permissions to access a channel"));
            else resolve(async () => end?.());
          }),
        );
        if (this.#chance.odds(FALSE_MESSAGES)) world.at(world.nowMs + this.#delayMs() * 50, hear);
      });
    });
  }

  /** The driver may notice that no answer will come, or not. */
  #lose(message: Message, what: string, answer: Answer): void {
    const { world, witness } = this.#wiring;
    for (const part of splitMessage(message)) {
      world.log("net", `loses the ${what}`, part.kind, part.token, this.name);
      witness.troubled(part, this.#node);
    }
    if (!this.#chance.odds(this.#linkSettings.rejects)) return;
    const error = new Error(`read ECONNRESET ${this.name}`);
    world.at(world.nowMs + this.#chance.between(1, 100), () =>
      this.#settle(message, answer, () => error),
    );
  }

  /** Does what an adapter with the server check does with a reply of this run of the server. */
  #checkServer(reply: NodeReply, run: number, serverCheck: ServerCheck | undefined): NodeReply {
    const watch = this.#serverWatch;
    if (!watch) return reply;
    if (watch.isOver(run)) return new Error(`read ECONNRESET ${this.name}`);
    watch.noteRun(run);
    if (serverCheck?.lostKeys) watch.answer(serverCheck.lostKeys);
    return reply;
  }

  /** @param read - Returns the reply, in the turn in which the process gets it. */
  #settle(message: Message, answer: Answer, read: () => NodeReply): void {
    this.#process.deliver(() => {
      if (!answer.isOpen) return;
      const reply = read();
      if (reply instanceof Error && /NOSCRIPT/.test(reply.message)) {
        this.#unknown = message.command.slice(2).join();
        this.#unknownMs = this.#wiring.world.nowMs;
      }
      for (const [part, partReply] of splitExchange(message, reply))
        this.#wiring.witness.answered(part, this.#node, partReply);
      answer.settle(reply);
    });
  }

  /** Draws what happens to the next message. */
  #drawFate(kind: MessageKind): Fate {
    const fate = this.#wire.fates.get(`${kind} ${++this.#sent[kind]}`);
    if (fate || this.#wire.impairments.size === 0) return fate ?? UNDISTURBED;
    const drawn: { -readonly [Name in keyof Fate]: Fate[Name] } = {};
    for (const impairment of this.#wire.impairments) {
      const { loseRequest = 0, loseReply = 0, duplicate = 0, late = 0, lateMs = 0 } = impairment;
      const blocked = impairment.blocks === "both" || impairment.blocks === "requests";
      if (blocked || this.#chance.odds(loseRequest)) drawn.loseRequest = true;
      if (this.#chance.odds(loseReply)) drawn.loseReply = true;
      if (this.#chance.odds(duplicate)) drawn.duplicateAfterMs = this.#chance.uniform() * lateMs;
      if (this.#chance.odds(late / 2)) drawn.delayRequestMs = this.#chance.uniform() * lateMs;
      if (this.#chance.odds(late / 2)) drawn.delayReplyMs = this.#chance.uniform() * lateMs;
    }
    return drawn;
  }

  #blocks(way: "requests" | "replies"): boolean {
    for (const { blocks } of this.#wire.impairments)
      if (blocks === "both" || blocks === way) return true;
    return false;
  }

  #delayMs(): number {
    const { leastDelayMs, typicalDelayMs } = this.#linkSettings;
    const uniform = this.#chance.uniform();
    // Most delays are near the minimum, and a few are much longer.
    return leastDelayMs + typicalDelayMs * uniform * uniform * 3;
  }

  #arrival(atMs: number): number {
    if (!this.#linkSettings.ordered) return atMs;
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, atMs);
    return this.#lastArrivalMs;
  }

  #replyAt(delayMs: number): number {
    const atMs = this.#wiring.world.nowMs + this.#delayMs() + delayMs;
    if (!this.#linkSettings.ordered) return atMs;
    this.#lastReplyMs = Math.max(this.#lastReplyMs, atMs);
    return this.#lastReplyMs;
  }
}

const UNDISTURBED: Fate = {};

/** How likely a message to a subscriber is disturbed, apart from other faults. */
const LOST_MESSAGES = 0.1;
const SECOND_MESSAGES = 0.1;
const FALSE_MESSAGES = 0.2;
const DENIED_SUBSCRIPTIONS = 0.1;

const nothing = (): void => {};
