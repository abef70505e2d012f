import type { Clock, Command } from "@redlatch/core";
import type { Chance } from "@redlatch/testing/simulator";
import { markConnectionLost } from "../../../../packages/core/src/base/error-kinds.ts";
import type { Contact, Exchange, History } from "./history.ts";
import type { ReturnNotices } from "./return-notices.ts";
import type { Run } from "./runs.ts";
import { classify, ERRORS, execute, findMissingAgeMs, readInfo } from "./server.ts";

/** What the sockets of one process share. */
export interface Network {
  readonly clock: Clock;
  readonly chance: Chance;
  readonly runs: readonly Run[];
  readonly notices: ReturnNotices;
  readonly history: History;
}

export const createLossError = (): Error => markConnectionLost(new Error("Connection is closed."));

/** Carries commands to one run, and records them. An acquisition that is granted resolves with its `Exchange`. */
export class Socket {
  readonly contact: Contact;
  readonly #network: Network;
  readonly #unanswered = new Set<(error: Error) => void>();
  readonly #cancelLoss: () => void;
  /** When the last command and the last reply arrive. */
  readonly #arrivalsMs = { command: 0, reply: 0 };

  constructor(network: Network, run: Run, onLoss: () => void) {
    const { clock, history } = network;
    const openedMs = clock.monotonicMs();
    this.#network = network;
    this.contact = { run, openedMs, closedMs: Infinity };
    history.contacts.push(this.contact);
    const { cuts, latencyMs } = history.traits;
    const cutMs = cuts.find(({ toMs }) => toMs > openedMs)?.fromMs ?? Infinity;
    const lossMs = Math.min(cutMs, run.end === "closed" ? run.endMs + latencyMs : Infinity);
    this.#cancelLoss = clock.after(lossMs - openedMs, () => {
      this.close();
      onLoss();
    });
  }

  get isOpen(): boolean {
    return this.contact.closedMs === Infinity;
  }

  async send(command: Command): Promise<unknown> {
    if (!this.isOpen) throw createLossError();
    const { promise, resolve, reject } = Promise.withResolvers();
    this.#unanswered.add(reject);
    this.#exchange(command, (reply) => {
      this.#unanswered.delete(reject);
      if (reply instanceof Error) reject(reply);
      else resolve(reply);
    });
    return promise;
  }

  close(): void {
    if (!this.isOpen) return;
    this.contact.closedMs = this.#network.clock.monotonicMs();
    this.#cancelLoss();
    for (const reject of this.#unanswered) reject(createLossError());
  }

  #exchange(command: Command, onReply: (reply: unknown) => void): void {
    const { clock, notices, history } = this.#network;
    const { run } = this.contact;
    const exchange: Exchange = {
      contact: this.contact,
      kind: classify(command),
      key: command[3],
      sentMs: clock.monotonicMs(),
      executedMs: Infinity,
      answeredMs: Infinity,
      outcome: undefined,
      asksAge: command.includes("age"),
      missingAgeMs: 0,
      asksNotice: command.includes("notice"),
      hasMetNotice: false,
      hasLeftNotice: false,
    };
    // An adapter learns nothing from the updates of a notice.
    if (exchange.kind !== "notice") history.exchanges.push(exchange);
    this.#deliver("command", exchange, () => {
      const executedMs = clock.monotonicMs();
      if (executedMs >= run.endMs && run.end !== "demoted") return;
      const outcome = execute(run, command, executedMs);
      exchange.executedMs = executedMs;
      const missingAgeMs = outcome === "ok" ? findMissingAgeMs(run, command, executedMs) : 0;
      exchange.missingAgeMs = missingAgeMs;
      if (outcome === "ok" && missingAgeMs === 0) {
        const { kind } = exchange;
        if (kind === "notice") notices.update(run, command.slice(4), executedMs);
        exchange.hasLeftNotice = kind === "reading" && notices.leave(run, command, executedMs);
        exchange.hasMetNotice = kind === "acquisition" && notices.isMetBy(run, command, executedMs);
      }
      exchange.outcome = missingAgeMs > 0 || exchange.hasMetNotice ? "ABSTAINS" : outcome;
      this.#deliver("reply", exchange, () => {
        exchange.answeredMs = clock.monotonicMs();
        if (missingAgeMs > 0)
          return onReply(new Error(`ABSTAINS for ${missingAgeMs} ms after its start`));
        if (exchange.hasMetNotice)
          return onReply(new Error("ABSTAINS until holders have returned"));
        if (outcome !== "ok") return onReply(new Error(ERRORS[outcome]));
        if (exchange.kind !== "reading") return onReply(exchange);
        history.firstReading ??= exchange;
        onReply(readInfo(run, executedMs));
      });
    });
  }

  /** Outside a pool, whatever follows a late message is late, too. */
  #deliver(message: "command" | "reply", { kind }: Exchange, onArrival: () => void): void {
    const { clock, chance, history } = this.#network;
    const { latencyMs, hasLateReadings, isPool } = history.traits;
    const isLate = hasLateReadings && kind === "reading" && chance.odds(0.3);
    const nowMs = clock.monotonicMs();
    const ownMs = nowMs + latencyMs + (isLate ? chance.between(0, chance.pick([400, 3_000])) : 0);
    const arrivalMs = isPool ? ownMs : Math.max(ownMs, this.#arrivalsMs[message] + 0.01);
    this.#arrivalsMs[message] = arrivalMs;
    clock.after(arrivalMs - nowMs, () => {
      if (this.isOpen) onArrival();
    });
  }
}
