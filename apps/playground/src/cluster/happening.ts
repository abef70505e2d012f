import type { NodeFault, WorkerFault } from "./fault.ts";

/** Something that has just happened: an event of the core, an action of a worker, or a fault. */
export type Happening =
  | { readonly kind: WorkerHappening; readonly worker: string }
  | { readonly kind: "two-holders"; readonly worker: string; readonly other: string }
  | { readonly kind: NodeFault; readonly node: string }
  | { readonly kind: WorkerFault; readonly worker: string };

export type WorkerHappening =
  /** A majority has granted the lock. */
  | "acquired"
  /** The worker has begun to work under the lock. */
  | "started"
  | "extended"
  /** The worker has made sure that it still holds the lock, and writes. */
  | "checked"
  | "wrote"
  | "released"
  /** Its lease has ended before its work. */
  | "lost"
  /** It has written, and its call has then thrown because the lock was lost. */
  | "lost-after-write"
  /** The workers have split the votes, and nobody has a majority. */
  | "split"
  /** Fewer than a majority of the nodes have answered. */
  | "no-quorum"
  /** Its write has replaced one that another worker has made meanwhile. */
  | "overwrote"
  /** Its write came with an old fencing token. */
  | "refused";
