import { reasonText } from "../errors/reason.ts";
import type { Address } from "./address.ts";

/**
 * With the database in its address, a command could lock elsewhere in a Cluster than the application. Commands then
 * exit with 64, and `doctor` reports an error. If the other addresses are a majority, or the Cluster answers only
 * later, it counts as a server that fails. A Cluster of Redis has no databases, so a database in its address has no
 * effect.
 */
export class ClusterDatabaseError extends Error {
  readonly code = "NOT_SENT";
}

/** The Cluster has the database, but an application with the same URL would lock in database 0. */
export function ambiguousDatabaseError({ host, port, options }: Address): ClusterDatabaseError {
  const { db } = options;
  const server = `${host.includes(":") ? `[${host}]` : host}:${port}`;
  return new ClusterDatabaseError(
    `Cluster clients ignore the database in a URL, so your application may not lock in database ${db} of this Cluster. If all who use these locks do, add ?cluster=${server} to the address, which leaves the locks in place. Otherwise remove the database from the address. That moves the locks to database 0, so first stop all commands that use them`,
  );
}

export function refusedDatabaseError({ options }: Address, refusal: Error): ClusterDatabaseError {
  const { db } = options;
  return new ClusterDatabaseError(
    `the Cluster refuses database ${db} (${reasonText(refusal)}). If your application locks in database 0, remove the database from the address. Otherwise name its database, and allow that and +select in the user's ACL. If that moves the locks, first stop all commands that use them`,
  );
}

/**
 * The server of a Cluster learns its own address from the others. If it is alone, clients cannot find it. This error
 * has no cause, because commands would print the driver's misleading report of a closed connection.
 */
export class NoAddressError extends Error {
  readonly code = "NOT_SENT";

  constructor() {
    super("the Cluster announces no address for its server. Set cluster-announce-ip there");
  }
}
