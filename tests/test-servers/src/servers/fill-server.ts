import { serverConnection } from "../network/server-connection.ts";
import type { RealServer } from "./real-server.ts";

/**
 * Lowers `maxclients` so that only `room` more clients can connect. Keeps a connection open until the server stops,
 * because the limit cannot be 0.
 *
 * @param options - `password` is the server's, if it has one.
 */
export async function fillServer(
  server: RealServer,
  { room = 0, password }: { readonly room?: number; readonly password?: string } = {},
): Promise<void> {
  const connection = await serverConnection(server);
  if (password) await connection.send([["AUTH", password]]);
  const [reply] = await connection.send([["CONFIG", "SET", "maxclients", `${1 + room}`]]);
  if (reply !== "OK") throw new Error(`cannot set maxclients on ${server.name}: ${reply}`);
}
