import type { Terms } from "../checks/lease-terms.ts";
import type { Process } from "../clients/process.ts";
import type { Message } from "../network/message.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";

/** A release on its way to a node and back. */
interface Undo {
  /**
   * The command. If the node did not know its script, also the command with its text, as it is not known which of them
   * was answered.
   */
  readonly messages: Set<Message>;
  readonly sentMs: number;
  /** Whether the sender may suspect the node, so that it may not wait for the answer. */
  readonly isSuspected: boolean;
  /** Whether the node was sent another release, so that the text of the script may belong to either. */
  isRepeated: boolean;
  /** What the sender has learned about it in time. */
  state: "open" | "answered" | "failed" | "unclear";
}

/** A round of extension, as its sender sees it. */
interface Extension {
  readonly sentMs: number;
  /** Until when answers count. The round ends before the lease does. */
  readonly endsMs: number;
  /** Whether it may only ask for the keys, because a server was replaced. */
  readonly mayConfirm: boolean;
  readonly isBeat: boolean;
  /** For how long a backlog may have prolonged the failed round before this one. */
  readonly delayMs: number;
  /** In a beat: nodes that have answered its MGET in time. The reply to the script counts only with that. */
  readonly read: Set<SimulatedNode>;
  /** The first command that each node was sent. */
  readonly asked: Map<SimulatedNode, Message>;
  /** Nodes that have reported in time that the keys have no or another token. */
  readonly denied: Set<SimulatedNode>;
  /** Nodes among these whose keys are free. After a renewal they have to get the keys again. */
  readonly bare: Set<SimulatedNode>;
  isRenewed: boolean;
}

/** An attempt with its token: what was sent, and what came of it. A call of `restore` is an attempt, too. */
export interface Attempt {
  readonly token: string;
  readonly process: Process;
  readonly keys: readonly string[];
  /** If it restores a lease: the attempt whose token is in the handle. */
  readonly former: Attempt | undefined;
  /** The nodes that have swapped the handle's token for this one. */
  readonly swappedOn: Set<SimulatedNode>;
  /** After its hand-over: the nodes that have swapped this token for that of a `restore`. */
  readonly replacedOn: Set<SimulatedNode>;
  /** With fencing: the keys of the fences, in the same order. */
  readonly fences: readonly string[];
  /** The fences that each node should have had when it granted. */
  readonly metFences: Map<SimulatedNode, readonly number[]>;
  /** The fencing token that it has proposed. */
  readonly candidate: number | undefined;
  /** The largest proposal or token that each node has stored for it. */
  readonly stored: Map<SimulatedNode, number>;
  /** Whether a second round was sent to store a fencing token. */
  isStoring: boolean;
  /** The fencing token of its lease, and when the lease was returned. */
  fencingToken: number | undefined;
  handedOutMs: number;
  /** The previous attempt of the same call. */
  before: Attempt | undefined;
  /** When its token was drawn and its round began. */
  readonly startedMs: number;
  /** When its keys have expired on all nodes that have executed their commands in time. */
  keysUntilMs: number;
  /** For each node, when its answer was last missing or late. */
  readonly troubles: Map<SimulatedNode, number>;
  /** Messages that are on their way to a node. */
  readonly underWay: Map<Message, SimulatedNode>;
  /** Messages whose answer the sender has not received, including lost ones. */
  readonly unanswered: Map<Message, SimulatedNode>;
  /** For each command, since when its node has been asked to set the keys. */
  readonly askedMs: Map<Message, number>;
  /** Until when its holder certainly expects each node to have the keys. */
  readonly promisedUntilMs: Map<SimulatedNode, number>;
  /** Like `askedMs`, for the last command with an unknown script, whose text follows. */
  readonly unknownMs: Map<SimulatedNode, number>;
  /** Nodes that granted after the end, so that they have to be sent a release in the same turn. */
  readonly stragglers: Set<SimulatedNode>;
  /** Nodes that returned an error. */
  readonly errors: Set<SimulatedNode>;
  /** Nodes that abstained, because they may have forgotten locks. */
  readonly abstaining: Set<SimulatedNode>;
  /** Whether a node had its keys already: that vote counts once the nodes have been compared. */
  isVoteHeldBack: boolean;
  /** Whether an answer may have come after its node's timeout, while other nodes had more time for their backlog. */
  hasLateAnswer: boolean;
  /** Whether a grant has certainly come before its node's timeout. A later one may not count as a vote. */
  hasTimelyGrant: boolean;
  /** The options of the lease. Undefined if another client got it by a hand-over. */
  terms: Terms | undefined;
  /** When holding began, by the monotonic clock of its process. */
  heldSinceMs: number;
  /** When automatic extension has to end, in milliseconds after that. */
  holdLimitMs: number;
  /** The last TTL that was requested, by acquisition or extension. */
  askedTtlMs: number | undefined;
  /** The TTLs that automatic extension may continue with. There is more than one after an extension by `addMs`. */
  readonly lastingTtlsMs: Set<number>;
  /** Whether the lease was still valid when its holder released it. */
  isHeldAtRelease: boolean;
  /** The last round of extension. */
  extension: Extension | undefined;
  /** Nodes whose answer to the acquisition has arrived. */
  readonly answered: Set<SimulatedNode>;
  /** Nodes among these that have granted. */
  readonly granted: Set<SimulatedNode>;
  /** For each other holder's token, how long its keys live on the nodes that have denied. */
  readonly denials: Map<string, number[]>;
  /** Nodes that have reported that they deleted the keys, or had none. */
  readonly deletedBy: Set<SimulatedNode>;
  readonly missingOn: Set<SimulatedNode>;
  /** Nodes that were sent the acquisition. */
  readonly asked: Set<SimulatedNode>;
  /** The result of its round. Undefined if it cannot be distinguished from those of others. */
  verdict: "won" | "lost" | undefined;
  /** How long its round took for its sender. Undefined if it cannot be distinguished from those of others. */
  roundMs: number | undefined;
  /** Whether a node has answered with a place in its line. */
  isInLine: boolean;
  /** Whether it has led to a lease. */
  isLease: boolean;
  /** Whether a later task of the process has gone on with its keys. */
  isReused: boolean;
  /** For each node, when the last check was sent that it has confirmed. */
  readonly checkedMs: Map<SimulatedNode, number>;
  /** The release that has deleted the keys on each node, even if its sender does not know that yet. */
  readonly releasedOn: Map<SimulatedNode, Message>;
  /** Checks that a `restore` or a release of their own process has overtaken. Their answers show no loss. */
  readonly overtaken: Set<Message>;
  /** Whether its lease was handed over, so that the giver no longer removes its keys. */
  isHandedOver: boolean;
  /** The process that has started to release it. */
  releasedBy: string | undefined;
  /** The first release that each node was sent. */
  readonly undo: Map<SimulatedNode, Undo>;
  /** From when on none of its keys may be left. Undefined while it is held, or belongs to another client. */
  overMs: number | undefined;
  /** Until when its round or that of its release may have waited for nodes that were answering earlier commands. */
  backlogUntilMs: number;
  /** When the work of `using` has returned or released, and Infinity before that. A lost lease keeps its keys so long. */
  workUntilMs: number;
  /** Until when the holder of a lost lease may keep its keys, because they may have gone with a server. */
  keptUntilMs: number;
  /** Until when a release keeps its keys (minHoldMs). */
  standsUntilMs: number;
  /** The client to which it belongs. After a hand-over, that is the one which has restored its lease. */
  owner: Process;
}

/** All attempts of a simulation, by their tokens. */
export class Attempts {
  readonly #byToken = new Map<string, Attempt>();
  /** The attempt that began last. */
  newest: Attempt | undefined;

  get(token: string): Attempt | undefined {
    return this.#byToken.get(token);
  }

  all(): Iterable<Attempt> {
    return this.#byToken.values();
  }

  /** Returns the attempt to which a message belongs. The first message creates it. */
  of(message: Message, process: Process, limitMs: number): { attempt: Attempt; isNew: boolean } {
    const known = this.#byToken.get(message.token);
    if (known) return { attempt: known, isNew: false };
    const former = this.#byToken.get(message.formerToken ?? "");
    const attempt: Attempt = {
      token: message.token,
      process,
      keys: message.keys,
      former,
      swappedOn: new Set(),
      replacedOn: new Set(),
      fences: message.fences,
      metFences: new Map(),
      candidate: former ? former.candidate : message.fence,
      stored: new Map(),
      isStoring: false,
      fencingToken: former?.fencingToken,
      handedOutMs: Infinity,
      before: undefined,
      startedMs: process.sendToken(message.token) ?? message.sentAtMs,
      keysUntilMs: former?.keysUntilMs ?? 0,
      troubles: new Map(),
      underWay: new Map(),
      unanswered: new Map(),
      askedMs: new Map(),
      promisedUntilMs: new Map(),
      unknownMs: new Map(),
      stragglers: new Set(),
      errors: new Set(),
      abstaining: new Set(),
      isVoteHeldBack: false,
      hasLateAnswer: false,
      hasTimelyGrant: false,
      terms: undefined,
      heldSinceMs: process.clock.monotonicNowMs(),
      holdLimitMs: Infinity,
      askedTtlMs: former?.askedTtlMs,
      lastingTtlsMs: new Set(former?.lastingTtlsMs),
      isHeldAtRelease: false,
      extension: undefined,
      answered: new Set(),
      granted: new Set(),
      denials: new Map(),
      deletedBy: new Set(),
      missingOn: new Set(),
      asked: new Set(),
      verdict: undefined,
      roundMs: undefined,
      isInLine: false,
      isLease: false,
      isReused: false,
      checkedMs: new Map(),
      releasedOn: new Map(),
      overtaken: new Set(),
      isHandedOver: false,
      releasedBy: undefined,
      undo: new Map(),
      overMs: message.sentAtMs + limitMs,
      backlogUntilMs: 0,
      workUntilMs: 0,
      keptUntilMs: 0,
      standsUntilMs: 0,
      owner: process,
    };
    this.#byToken.set(message.token, attempt);
    this.newest = attempt;
    return { attempt, isNew: true };
  }
}
