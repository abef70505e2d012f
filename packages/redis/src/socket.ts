import { attach } from "@redlatch/connection";
import { type Client, findBase, type Place } from "./client.ts";

/*
 * A client copies its `socket` option when it is created, and connects to that address for good. But `options` shows the
 * original object, into which node-redis writes the address of each later URL, as in `duplicate({ url })`.
 */

/** Returns the options that say where a client is, with its `socket` as it was when the adapter first saw it. */
export function readPlace(client: Client): Place {
  const { url, socket, database } = client.options;
  const first = attach(findBase(client), "socket", () => ({
    original: socket,
    copy: { ...socket },
  }));
  // When Redis Cloud hands a connection over to another address, node-redis replaces the URL or the whole object.
  return { url, socket: socket === first.original ? first.copy : socket, database };
}
