import {
  atMost,
  type NodeGroup,
  NodeHealth,
  systemClock,
  type Vote,
} from "@redlatch/core/internal";
import { type CallScript, createNodes, groupNodes, type ScriptClient } from "./create-nodes.ts";
import { HiddenField } from "./hidden-field.ts";
import { BACKGROUND_MS } from "./timing.ts";

type OnFailure = (error: Error) => void;

const attached = new HiddenField<ServerList>();

/** The servers that a Redlock has at one time. All its locks share what is known about them. */
export class ServerList {
  readonly clients: readonly ScriptClient[];
  readonly nodeGroup: NodeGroup;
  /** Receives an error each time that a server gives no usable answer. */
  readonly onFailure: OnFailure;
  readonly #call: CallScript;

  private constructor(clients: Iterable<ScriptClient>, call: CallScript, onFailure: OnFailure) {
    this.clients = [...clients];
    this.onFailure = onFailure;
    this.#call = call;
    const group = groupNodes(createNodes(this.clients, call));
    const health = group.nodes.map(() => new ReportingHealth(group, onFailure));
    this.nodeGroup = { ...group, health };
  }

  /** Gives a Redlock a new list. */
  static attach(
    redlock: object,
    clients: Iterable<ScriptClient>,
    call: CallScript,
    onFailure: OnFailure,
  ): ServerList {
    const servers = new ServerList(clients, call, onFailure);
    attached.set(redlock, servers);
    return servers;
  }

  /** Returns the list of a Redlock: a new one if the program has changed its clients, or uses them again after `quit`. */
  static of(redlock: object, clients: Iterable<ScriptClient>): ServerList {
    const known = attached.get(redlock);
    if (!known.nodeGroup.background.isClosed && areEqual([...clients], known.clients)) return known;
    return ServerList.attach(redlock, clients, known.#call, known.onFailure);
  }

  /** Ends the repetition of releases, and waits for the commands that have been sent. */
  close(): Promise<void> {
    return atMost(systemClock, BACKGROUND_MS, this.nodeGroup.background.close());
  }
}

/** The core reports only that a server begins to fail. `redlock` reports each command. */
class ReportingHealth extends NodeHealth {
  readonly #onFailure: OnFailure;

  constructor(group: NodeGroup, onFailure: OnFailure) {
    super(group);
    this.#onFailure = onFailure;
  }

  override recordVote(vote: Vote, sets = false): void {
    // A server that is skipped is reported once for each attempt, and not again for the commands that follow.
    if (vote.outcome !== "failed" || (vote.reason === "skipped" && !sets)) return;
    try {
      this.#onFailure(vote.cause);
    } catch {
      // A listener that throws must not keep the votes from being counted.
    }
  }
}

export const areEqual = (some: readonly unknown[], others: readonly unknown[]): boolean =>
  some.length === others.length && some.every((item, index) => item === others[index]);
