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
  /** The server's error, if the node has turned out to be a Cluster that refuses the database in its address. */
  readonly databaseRefusal?: Error | undefined;
  /** Calls the listener once, when `databaseRefusal` becomes known. */
  onRefusedDatabase?(listener: (refusal: Error) => void): void;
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
