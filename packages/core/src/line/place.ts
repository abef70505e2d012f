import { lineChannel } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import type { LineStatus } from "../base/vote.ts";
import { LINE_LEAVE, TICKET_WIDTH } from "../lua/scripts.generated.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import { REPEATED } from "../quorum/overtime.ts";
import type { Primitive, WrapCommand } from "../quorum/primitive.ts";
import { runOnAllNodes } from "../quorum/send-round.ts";
import { FREE_MS, LONGEST_VISIT_MS, SLACK_MS } from "./constants.ts";
import { type Lines, nextTicket } from "./lines.ts";
import type { Visit } from "./visit.ts";

/** How often a call steps aside. Without a limit, it could starve if its resources are busy in turn. */
const MOST_STEPS_ASIDE = 3;

/** The place of one call in a line on the nodes. A call for several resources stands in one line at a time. */
export class Place {
  readonly #lines: Lines;
  readonly #settings: Settings;
  #primitive: Primitive;
  /** The resource in whose line it stands. Until one was denied, it respects the lines of all. */
  #resource: number | undefined;
  /** The ticket and the id of the process, or "" without a ticket. */
  #ticket = "";
  #isWaiting = true;
  #roundTripMs = 0;
  #stepsAside = 0;

  constructor(lines: Lines, primitive: Primitive, settings: Settings) {
    this.#lines = lines;
    this.#primitive = primitive;
    this.#settings = settings;
  }

  get resource(): number | undefined {
    return this.#resource;
  }

  get hasTicket(): boolean {
    return this.#ticket !== "";
  }

  /** 0 if it has no ticket, or has gone first. */
  get ticketNumber(): number {
    return Number(this.#ticket.slice(0, TICKET_WIDTH));
  }

  /** Whether it has a ticket of its own, and has not gone first. */
  get hasWaited(): boolean {
    return this.ticketNumber > 0;
  }

  /** The channels on which the nodes wake this waiter. There are several if their clients have different prefixes. */
  get channels(): readonly string[] {
    const { nodes } = this.#lines.nodeGroup;
    const line = this.#primitive.lines[this.#resource ?? 0] as string;
    const processId = this.#ticket.slice(TICKET_WIDTH);
    return [...new Set(nodes.map((node) => `${lineChannel(node, line)}:${processId}`))];
  }

  /** Lets an acquisition wait for those ahead. Also renews the entry, so a waiter that was dropped returns to its place. */
  take(node: RedisNode, command: ScriptCommand): ScriptCommand {
    if (this.hasTicket) return this.#visit(node, command, { slackMs: this.#slackMs });
    // The usual command is the first one of a writer for one resource. It stays short, so it wakes nobody.
    const lines = this.#ownLines;
    const isUsual = lines.length === 1 && !this.#primitive.isReader;
    return isUsual
      ? this.#lines.addVisit(node, command, { lines })
      : this.#visit(node, command, {});
  }

  /** Returns to the line of a node whose grant is undone. */
  undo(node: RedisNode, command: ScriptCommand): ScriptCommand {
    if (!this.#isWaiting || !this.hasTicket) return command;
    return this.#visit(node, command, { action: "undo", slackMs: this.#slackMs });
  }

  /**
   * Lets a release wake the next waiter. A single holder that has not waited needs no line: the first waiter has been
   * the first since it came, and listens to the lock's channel.
   *
   * @param isWantedHere - Whether another task of this process waits for the lock.
   */
  release(heldMs: number, isWantedHere: boolean): WrapCommand | undefined {
    const { freeShare, random } = this.#settings;
    const { capacity, hasSeveralHolders, isReader } = this.#primitive;
    // The time from one holder to the next. The permits of a semaphore are held at the same time.
    const paceMs = (heldMs + 2 * this.#roundTripMs) / (isReader ? 1 : Math.max(1, capacity));
    // A busy lock is kept free for FREE_MS at random, so often that these times add up to `freeShare` of its holds.
    const isBusy = isWantedHere || this.hasTicket;
    const chance = (freeShare * paceMs) / FREE_MS;
    const keepsFree = freeShare > 0 && isBusy && random.uniform() < chance;
    if (!hasSeveralHolders && !this.hasTicket && !keepsFree) return undefined;
    const action = keepsFree ? "keepFree" : "leave";
    return (node, command) => this.#visit(node, command, { action, heldMs: Math.max(1, paceMs) });
  }

  /** Goes before all that have a ticket, because another task of this process has waited for it. */
  goFirst(token: string): void {
    this.#takeTicket(0, token);
  }

  /** Takes the ticket that another task of this process has drawn for it, so the process has its id already. */
  adopt(ticket: number | undefined): void {
    if (ticket && !this.hasTicket) this.#takeTicket(ticket, "");
  }

  /** Learns from the denials of an attempt. Returns whether the place has changed, which the nodes have to be told. */
  update(statuses: readonly LineStatus[], token: string, roundTripMs: number): boolean {
    this.#roundTripMs = roundTripMs;
    const [{ line, ahead, taken }] = statuses as [LineStatus];
    this.#resource ??= line;
    const isOwnResourceFree = statuses.every((status) => status.taken !== this.#resource);
    if (ahead === 0 && taken !== undefined && isOwnResourceFree) {
      // It is first in this line, but another of its resources is held. It moves to the line of that one.
      this.leave();
      this.#resource = taken;
      return true;
    }
    if (this.hasTicket) return false;
    this.#takeTicket(nextTicket(statuses), token);
    return true;
  }

  /** Gives this place to the call that reuses the keys, so that its line follows the limit of that call's semaphore. */
  passTo(primitive: Primitive): void {
    this.#primitive = primitive;
  }

  /** Leaves the line, and gives up the ticket. */
  leave(): void {
    if (!this.hasTicket) return;
    this.#removeEntries();
    this.#ticket = "";
  }

  /** Lets the waiters behind it go first. It keeps the ticket, so its next attempt returns to the same place. */
  stepAside(): void {
    if (!this.hasTicket || this.#stepsAside >= MOST_STEPS_ASIDE) return;
    this.#stepsAside++;
    this.#removeEntries();
  }

  /** Ends the waiting. A winner's entries have gone with its grants, or go with its release. */
  end(hasWon: boolean): void {
    this.#isWaiting = false;
    if (!hasWon) this.leave();
  }

  #removeEntries(): void {
    const { nodeGroup } = this.#lines;
    const command = { script: LINE_LEAVE, keys: [this.#primitive.key], args: ["", "0"] };
    const round = runOnAllNodes(
      nodeGroup,
      this.#settings,
      (node) => this.#visit(node, command, { action: "leave" }),
      { overtime: REPEATED },
    );
    nodeGroup.background.track(round.complete(), this.#settings.waitUntil);
  }

  #takeTicket(ticket: number, token: string): void {
    const digits = String(ticket).padStart(TICKET_WIDTH, "0").slice(-TICKET_WIDTH);
    this.#ticket = digits + this.#lines.identify(token);
  }

  get #slackMs(): number {
    return Math.min(SLACK_MS + 2 * this.#roundTripMs, LONGEST_VISIT_MS);
  }

  /** The line in which it stands, or all lines until it has chosen one. */
  get #ownLines(): readonly string[] {
    const { lines } = this.#primitive;
    return this.#resource === undefined ? lines : lines.slice(this.#resource, this.#resource + 1);
  }

  /** Adds this waiter's visit to a command. */
  #visit(
    node: RedisNode,
    command: ScriptCommand,
    details: Pick<Visit, "action" | "heldMs" | "slackMs">,
  ): ScriptCommand {
    return this.#lines.addVisit(node, command, {
      lines: this.#ownLines,
      waiter: this.#ticket,
      isReader: this.#primitive.isReader,
      weight: this.#primitive.weight,
      wakesUp: this.#settings.wakeUp,
      ...details,
    });
  }
}
