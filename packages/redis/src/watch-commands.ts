import type { Client } from "./client.ts";

export interface CommandListeners {
  /** The user has sent a SELECT, whose reply is "OK" unless it is part of a transaction. */
  onSelect(database: number, reply: Promise<unknown>): void;
  /** The user has begun or ended a transaction with a raw command. `multi()` sends all its commands together. */
  onTransaction(isOpen: boolean): void;
}

const WATCHED = /^(?:select|multi|exec|discard|reset)$/i;

/** Wraps `sendCommand`, which `select()` also calls. node-redis neither shows its database nor has an event for it. */
export function watchCommands(client: Client, listeners: CommandListeners): void {
  const { sendCommand } = client;
  client.sendCommand = function (this: Client, ...parameters) {
    const reply = sendCommand.apply(this, parameters);
    const [args] = parameters;
    // The driver itself rejects what is no command.
    const name = `${args?.[0]}`;
    if (!WATCHED.test(name)) return reply;
    if (/select/i.test(name)) listeners.onSelect(Number(`${args[1]}`), reply);
    else listeners.onTransaction(/multi/i.test(name));
    return reply;
  };
}
