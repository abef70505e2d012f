import type { RedisNode } from "@redlatch/core";
import type { Address } from "./address.ts";

/** How long the servers may take to accept connections. Later commands have the shorter limits of the locks. */
export const FIRST_CONTACT_MS = 5_000;

/** The connection to one node. */
export interface Link {
  readonly address: Address;
  readonly node: RedisNode;
  /** How many replicas have to acknowledge a lock. */
  readonly minReplicas: number;
  /** Whether the node has turned out to be a Cluster so far. */
  readonly hasJoinedCluster?: boolean;
  /** Whether the server has said that it is part of a Cluster without databases, although the address names one. */
  readonly ignoresDatabase?: boolean;
  /** The masters that the node consists of, for commands without a key. Only a Cluster has several. */
  findShards(): Promise<readonly RedisNode[]>;
  /** Asks the server at the address whether it is a Sentinel. May never resolve if there is no connection. */
  isSentinel?(): Promise<boolean>;
  /** Returns what the server at the address says on a new socket, without a login. */
  probe?(): Promise<string>;
  /** Opens another connection, to database 0. */
  openDatabase0(): Link;
  close(): void;
}
