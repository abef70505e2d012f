import { reasonText } from "../errors/reason.ts";
import type { Link } from "./link.ts";

/** Explains the `databaseRefusal` of a link. The text follows the name of its node. */
export const describeRefusedDatabase = ({ address }: Link, refusal: Error): string =>
  `is a Cluster that refuses database ${address.options.db} (${reasonText(refusal)}), so this command can lock only in database 0. Remove the database from the address, or correct it`;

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
