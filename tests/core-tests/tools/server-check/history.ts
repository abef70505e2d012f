import type { Run } from "./runs.ts";
import type { CommandKind, Outcome } from "./server.ts";

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** One socket between a process and a run. */
export interface Contact {
  readonly run: Run;
  readonly openedMs: number;
  /** When the process has closed it or learned of its end. Infinity until then. */
  closedMs: number;
}

/** A command and its reply. Times are Infinity, and the outcome is undefined, until that has happened. */
export interface Exchange {
  readonly contact: Contact;
  readonly kind: CommandKind;
  /** The reading of a Cluster's master has none. */
  readonly key: string | undefined;
  readonly sentMs: number;
  executedMs: number;
  answeredMs: number;
  outcome: Outcome | undefined;
  /** Whether its script has to look at the server's age. */
  readonly asksAge: boolean;
  /** For how long the server has said that it is still too young, or 0. */
  missingAgeMs: number;
  /** Whether its script has to look for a return notice, and has found one. */
  readonly asksNotice: boolean;
  hasMetNotice: boolean;
  /** Whether this reading has left a return notice. */
  hasLeftNotice: boolean;
}

/** What an adapter has answered to an acquisition. */
interface Answer {
  readonly atMs: number;
  /** Since when its call had been waiting. */
  readonly calledMs: number;
}

export interface Grant extends Answer {
  readonly exchange: Exchange;
}

export interface Pause extends Answer {
  readonly shard: string;
  readonly untilMs: number;
}

/** How a process behaves, and what its network is like. */
export interface Traits {
  readonly startMs: number;
  /** The TTL of its calls, which is at most the longest pause. */
  readonly pauseMs: number;
  /** It asks for a lock at least this often. */
  readonly longestGapMs: number;
  /** Whether its attempts belong to one waiting call until a lock is granted. */
  readonly waits: boolean;
  /** Whether it connects before its first command, and again when the user's client does. */
  readonly connectsEarly: boolean;
  readonly isHolder: boolean;
  /** How many locks it holds, and how long their keys take to come back once it has heard of a new server. */
  readonly locks: number;
  readonly returnMs: number;
  /** Whether commands can overtake each other, as in a pool. */
  readonly isPool: boolean;
  /** The time of one way through the network. */
  readonly latencyMs: number;
  /** Whether some of its readings, or their replies, are up to seconds late. */
  readonly hasLateReadings: boolean;
  /** When its connections are lost and refused, although the servers may run. */
  readonly cuts: readonly Period[];
}

/** What has really happened to one process, as its driver and its caller have seen it. */
export class History {
  readonly traits: Traits;
  readonly contacts: Contact[] = [];
  readonly exchanges: Exchange[] = [];
  /** The reading that has arrived first. Its key chooses the checked shard. */
  firstReading: Exchange | undefined;
  /** The refused and lost connections that the driver has reported: to one master of a Cluster, or to the whole node. */
  readonly failures: { readonly atMs: number; readonly address: string | undefined }[] = [];
  readonly grants: Grant[] = [];
  readonly pauses: Pause[] = [];
  /** The pauses whose reason was a return notice. They are not among the others. */
  readonly noticePauses: Pause[] = [];
  /** When a holder was told that the server of a key was replaced. */
  readonly news: { readonly atMs: number; readonly shard: string }[] = [];

  constructor(traits: Traits) {
    this.traits = traits;
  }

  /** The commands to a run that had got one of these outcomes back at `atMs`. */
  listAnswered(run: Run, atMs: number, ...outcomes: Outcome[]): Exchange[] {
    return this.exchanges.filter(
      ({ contact, answeredMs, outcome }) =>
        contact.run === run &&
        answeredMs <= atMs &&
        answeredMs < Infinity &&
        outcomes.includes(outcome as Outcome),
    );
  }

  /** The readings of a run in the order of their arrival until `atMs`, except those that look for another shard. */
  listReadings(run: Run, atMs: number): Exchange[] {
    return this.listAnswered(run, atMs, "ok")
      .filter(({ kind, key }) => kind === "reading" && key === this.firstReading?.key)
      .sort((first, second) => first.answeredMs - second.answeredMs);
  }

  /** When a connection, or a command of these kinds, first showed an outage at the address of a run. Else Infinity. */
  findOutageMs({ address }: Run, kinds: readonly CommandKind[]): number {
    const failures = this.failures.filter((failure) =>
      [undefined, address].includes(failure.address),
    );
    const rejected = this.exchanges
      .filter(({ contact, kind }) => contact.run.address === address && kinds.includes(kind))
      .filter(({ outcome }) => outcome === "LOADING" || outcome === "CLUSTERDOWN");
    return Math.min(
      ...failures.map(({ atMs }) => atMs),
      ...rejected.map(({ answeredMs }) => answeredMs),
    );
  }

  /** Since when a socket has given no sign of life. */
  findLossMs(contact: Contact): number {
    const unanswered = this.exchanges.find(
      (exchange) => exchange.contact === contact && exchange.answeredMs === Infinity,
    );
    return unanswered?.sentMs ?? contact.closedMs;
  }
}
