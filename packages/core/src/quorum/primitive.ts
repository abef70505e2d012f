import type { RedisNode } from "../base/redis-node.ts";
import type { Vote } from "../base/vote.ts";
import type { ScriptCall } from "../nodes/script.ts";

/** What one attempt or lease stores on the nodes. */
export interface Contents {
  /** The token, and the owner label if there is one. */
  readonly value: string;
  /** With fencing: the fencing token. */
  readonly fence: number | undefined;
}

/** Builds a command for one node. `ms` is an integer. The replies are those of {@link parseVote}. */
export type BuildCall = (node: RedisNode, contents: Contents, ms: number) => ScriptCall;

/**
 * A kind of lock: its keys, its commands, and how its votes count. The engine does all else: waiting, counting, undoing,
 * extending and repairing. A primitive never changes.
 */
export interface Primitive {
  /** What leases, events and errors name. */
  readonly resources: readonly string[];
  /** A key by which drivers route all its commands. */
  readonly key: string;
  /** For each resource: the channel of its releases. */
  readonly channels: readonly string[];
  /** For each resource: the name of its queue in this process. */
  readonly queues: readonly string[];
  /** For each resource: the key after which its line of waiters is named. Empty if there can be no line. */
  readonly lines: readonly string[];
  /** How many holders there can be. With Infinity they do not wait for each other in the line. */
  readonly capacity: number;
  /** What errors call this kind if the nodes cannot have it. Absent for the plain lock, which every node has. */
  readonly label?: string;
  /** Whether its release ignores the token. A late one would undo the next attempt, so it is sent once, and at once. */
  readonly ignoresToken?: boolean;
  /** Whether each release concerns all waiters, so that they are told of it even if this process goes on with the lock. */
  readonly wakesAll?: boolean;
  /** After which part of the TTL it is extended automatically, instead of a third. */
  readonly extendAt?: number;

  /**
   * Sets the keys for `ms`. Does nothing if it has run before. The engine adds the options of the restart guard and of
   * the line to its arguments (`lua/include/arguments.lua`).
   */
  readonly acquire: BuildCall;
  /** Sets the keys of a lease for `ms` if they are free, even if others wait. */
  readonly repair: BuildCall;
  /** Lets the keys live for at least `ms`. */
  readonly extend: BuildCall;
  /** Deletes the keys, or lets them expire after `ms`. The engine adds the options `publish` and of the line. */
  readonly release: BuildCall;
  /** Reads who holds the keys. */
  readonly read: BuildCall;

  /** If nodes choose among several keys: the lock on one `choice` of their votes. */
  narrow?(choice: number): Primitive;
  /** What to ask for after an attempt has failed, and whether that continues the same attempt. */
  retry?(votes: readonly Vote[]): { readonly primitive: Primitive; readonly isImmediate: boolean };
}

/** Adds to a command for one node. */
export type WrapCall = (node: RedisNode, call: ScriptCall) => ScriptCall;
