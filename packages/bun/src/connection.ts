import { CLOSING_CAUSES } from "@redlatch/connection";
import type { ConnectContext, DriverConnection } from "@redlatch/driver";
import type { RedisClient } from "./client.ts";

/** Connects a new client, which must not reconnect by itself. */
export async function openConnection(
  client: RedisClient,
  database: number,
  { signal, onClose, onMessage }: ConnectContext,
): Promise<DriverConnection> {
  client.onclose = onClose;
  signal.addEventListener("abort", () => client.close());
  try {
    await greet(client, database);
  } catch (error) {
    client.close();
    throw explainFailure(error);
  }
  return {
    send: ([name, ...args]) => client.send(name, args),
    ...createSubscriptions(client, onMessage),
    close: () => client.close(),
  };
}

/**
 * Connects by sending a first command. `connect()` would hide why a password or a certificate was refused. It also
 * resolves before the server has accepted the database, so that a lock could be set in database 0.
 */
async function greet(client: RedisClient, database: number): Promise<void> {
  if (database !== 0) {
    await client.send("SELECT", [`${database}`]);
    return;
  }
  try {
    await client.ping();
  } catch (error) {
    // A server that is loading its data, or whose ACL forbids PING, has still accepted the connection.
    if (!client.connected) throw error;
  }
}

/** Bun has the same error for a server that is down, an unknown host, and a server that closes the connection. */
function explainFailure(cause: unknown): unknown {
  const code = cause instanceof Error && "code" in cause ? cause.code : undefined;
  if (code !== "ERR_REDIS_CONNECTION_CLOSED") return cause;
  return new Error(
    `the connection was refused or closed. Is the server running, and do both ends use TLS, or neither? ${CLOSING_CAUSES}`,
    { cause },
  );
}

function createSubscriptions(
  client: RedisClient,
  onMessage: ConnectContext["onMessage"],
): Pick<DriverConnection, "subscribe" | "unsubscribe"> {
  const confirmations = new Map<string, Promise<unknown>>();
  return {
    subscribe(channel) {
      const earlier = confirmations.get(channel);
      // Bun would add a second listener. A PING also shows whether the connection is alive, even if it is refused.
      if (earlier) return earlier.then(() => client.ping().catch(() => {}));
      const confirmation = client.subscribe(channel, () => onMessage(channel));
      confirmations.set(channel, confirmation);
      confirmation.catch(() => confirmations.delete(channel));
      return confirmation;
    },
    unsubscribe(channel) {
      confirmations.delete(channel);
      return client.unsubscribe(channel);
    },
  };
}
