import type { Command, SendOptions } from "@redlatch/core/internal";

/** The global that both drivers use themselves, on every runtime on which they run. */
declare const Buffer: { from(text: string): Uint8Array };

/** What the drivers and tracers record in place of the value of a SET. */
const showPlaceholder = (): string => "?";

const MASK = {
  toString: showPlaceholder,
  toJSON: showPlaceholder,
  [Symbol.for("nodejs.util.inspect.custom")]: showPlaceholder,
};

/**
 * Replaces the secret argument of a command with a Buffer that prints as a placeholder. ioredis and node-redis write the
 * bytes of a Buffer, whereas tracers convert the arguments of a script to text.
 *
 * The result is only for these two drivers. On its way to them, nothing reads the arguments that follow the keys.
 */
export function maskSecret(command: Command, { secret }: SendOptions): Command {
  if (secret === undefined) return command;
  const masked = Object.assign(Buffer.from(secret), MASK);
  return command.map((word) => (word === secret ? masked : word)) as Command;
}
