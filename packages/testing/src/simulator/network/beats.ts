import type { NodeReply } from "../../redis/memory-node.ts";
import { type Message, withoutOwner } from "./message.ts";

/** The checks recognise a message by its identity, so each beat is split only once. */
const extensionsByBeat = new WeakMap<Message, readonly Message[]>();

/** Returns a beat as one extension for each of its leases, which is how the checks see it. Other messages stay whole. */
export function splitMessage(message: Message): readonly Message[] {
  return message.isBeat ? extensionsByBeat.getOrInsertComputed(message, splitBeat) : [message];
}

/** Pairs each part of a message with its part of the reply. */
export function splitExchange(message: Message, reply: NodeReply): [Message, NodeReply][] {
  return splitMessage(message).map((part, position) => {
    if (!message.isBeat || typeof reply !== "string") return [part, reply];
    return [part, reply[position] === "y" ? 1 : 0];
  });
}

function splitBeat(beat: Message): Message[] {
  const { command, keys } = beat;
  const [ttl = "", ...values] = command.slice(3 + keys.length);
  return keys.map((key, position) => {
    const value = values[position] as string;
    return {
      ...beat,
      upkeep: "extension",
      command: [...command.slice(0, 2), "1", key, value, ttl],
      keys: [key],
      token: withoutOwner(value),
    };
  });
}
