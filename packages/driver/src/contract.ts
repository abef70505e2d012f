import type { Command } from "@redlatch/core";

/**
 * Opens one connection, and resolves when the server has accepted the credentials and the database. Redlatch calls it
 * whenever it needs a connection: for commands, for subscriptions, and to replace one.
 */
export type OpenConnection = (
  context: ConnectContext,
) => DriverConnection | PromiseLike<DriverConnection>;

/** What an {@link OpenConnection} gets. */
export interface ConnectContext {
  /** Aborts if Redlatch gives up on this attempt. It closes a connection that arrives after that. */
  readonly signal: AbortSignal;
  /**
   * Call it when the connection has ended, if possible with the error that ended it. If your client has no such event,
   * reject the commands instead. Redlatch then checks the connection with a PING, and replaces it. It notices a lost
   * connection for subscriptions only at the next `subscribe` or `unsubscribe`, and waiting calls poll until then.
   */
  readonly onClose: (cause?: unknown) => void;
  /** Call it for each message on a channel to which this connection has subscribed. */
  readonly onMessage: (channel: string) => void;
}

/**
 * One connection to a master. It keeps the order of commands, and never reconnects or resends. Otherwise a script and
 * its WAIT could reach different masters. If it cannot promise that, set the `ordered` option to false.
 */
export interface DriverConnection {
  /**
   * Sends a command. Resolves with Redis' reply, or rejects with Redis' message, beginning with its code and a
   * space, as in `OOM command not allowed`. Never begin a message of your own that way: after a code such as `OOM`
   * or `READONLY`, Redlatch assumes that the command wrote nothing, and might not release its key.
   *
   * The message of a socket error must not contain a Redis error code as a word, at any position. Redlatch would
   * mistake `socket ERR 104` for a reply from the server, and keep the connection.
   *
   * @param options - `key` is the first key of the command, for clients that route by key.
   */
  send(command: Command, options: { readonly key: string }): Promise<unknown>;
  /**
   * Resolves when the server has confirmed the subscription. Redlatch may repeat it for a channel. A connection gets
   * either commands or subscriptions, never both. Without this method, waiting calls poll.
   */
  subscribe?(channel: string): Promise<unknown>;
  /** Ends the subscription to a channel. Without this method, Redlatch ends it by replacing the connection. */
  unsubscribe?(channel: string): Promise<unknown>;
  /** Ends the connection without waiting for answers. Redlatch calls it once, also after `onClose`. */
  close(): unknown;
}
