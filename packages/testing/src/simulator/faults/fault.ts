import type { LineDamage } from "../nodes/node-lines.ts";
import type { Survival } from "../nodes/simulated-node.ts";

/**
 * The purpose of a command. `look` reads the keys, or restores a lease. `release` also undoes a failed attempt or
 * `restore`. `check` asks for keys that the next task reuses. `other` is a script that the simulator does not know.
 */
export type MessageKind = "acquire" | "extend" | "release" | "look" | "check" | "other";

interface At {
  /** In milliseconds of true time. */
  readonly atMs: number;
}

interface Lasting extends At {
  readonly durationMs: number;
}

/** A client by its index, from 0. */
interface OfClient {
  readonly client: number;
}

/** A node by its index, from 0. */
interface OfNode {
  readonly node: number;
}

/** What the network does to messages. Probabilities are from 0 to 1. */
export interface Disturbance {
  readonly loseRequest?: number;
  readonly loseReply?: number;
  /** The request arrives twice, the second time up to `lateMs` later. */
  readonly duplicate?: number;
  /** A request or reply is late by up to `lateMs`. */
  readonly late?: number;
  readonly lateMs?: number;
}

/** What happens to one message. */
export interface Fate {
  readonly loseRequest?: boolean;
  readonly loseReply?: boolean;
  readonly delayRequestMs?: number;
  readonly delayReplyMs?: number;
  readonly duplicateAfterMs?: number;
}

/** A fault. A list of faults can be replayed and shortened. */
export type Fault =
  /** The client is paused while its clocks run: garbage collection, or a blocked event loop. */
  | (Lasting & OfClient & { readonly kind: "pause"; readonly repliesFirst?: boolean })
  /** The client's machine sleeps: its monotonic clock stands still, and its wall clock runs. */
  | (Lasting & OfClient & { readonly kind: "suspend"; readonly repliesFirst?: boolean })
  /** The client's process ends, and another one starts after `durationMs`. */
  | (Lasting & OfClient & { readonly kind: "crash-client" })
  | (At & OfClient & { readonly kind: "client-clock-jump"; readonly byMs: number })
  /** Aborts the signals of the client's waiting calls. */
  | (At & OfClient & { readonly kind: "abort" })
  /** The client closes its Redlock and continues with a new one. */
  | (At & OfClient & { readonly kind: "close"; readonly graceMs: number })
  /** The node holds commands back and executes them in order afterwards. */
  | (Lasting & OfNode & { readonly kind: "hang" })
  /** The node's memory is full. It answers, but refuses to set keys. */
  | (Lasting & OfNode & { readonly kind: "full-memory" })
  | (Lasting & OfNode & { readonly kind: "crash-node"; readonly survives: Survival })
  | (At & OfNode & { readonly kind: "node-clock-jump"; readonly byMs: number })
  /** The node's clock runs at `rate` milliseconds for each true millisecond. */
  | (At & OfNode & { readonly kind: "node-clock-rate"; readonly rate: number })
  | (At & OfNode & { readonly kind: "flush" })
  /** A replica that was `lagMs` behind takes over, and then the node takes over from it again. */
  | (At & OfNode & { readonly kind: "fail-over"; readonly lagMs: number })
  | (At & OfNode & { readonly kind: "flush-scripts" })
  /** The node's lines of waiters are damaged. `rewound` brings them back as they are now, after `durationMs`. */
  | (Lasting & OfNode & { readonly kind: "damage-lines"; readonly damage: LineDamage })
  /** No message passes between these clients and nodes, in one or both directions. */
  | (Lasting & {
      readonly kind: "partition";
      readonly clients: readonly number[];
      readonly nodes: readonly number[];
      readonly only?: "requests" | "replies";
    })
  /** A bad network, everywhere or for one client or node. */
  | (Lasting &
      Partial<OfClient & OfNode> &
      Disturbance & {
        readonly kind: "network";
      })
  /** One message: the client's `nth` command of a kind to the node, counted from 1. */
  | (At &
      OfClient &
      OfNode &
      Fate & {
        readonly kind: "message";
        readonly command: MessageKind;
        readonly nth: number;
      });

/** The kinds of faults. */
export type FaultKind = Fault["kind"];
