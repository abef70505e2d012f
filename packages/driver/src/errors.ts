import { removePassword } from "@redlatch/core/internal";

/** Returns what a driver's error says, if it says anything. */
export function readText(reason: unknown): string | undefined {
  const { message, code, description } = Object(reason);
  return [reason, message, code, description].find((text) => typeof text === "string" && text);
}

/** A driver may reject with anything, but the supervisor needs an error that it can print, mark, and remove a password from. */
export function toError(reason: unknown): Error {
  // In Jest, `instanceof` misses the errors of Node.js. `Error.isError` misses a proxy of an error, and Bun's DOMException.
  const isError = reason instanceof Error || Error.isError(reason);
  if (isError && Object.isExtensible(reason)) return removePassword(reason);
  const value = Object(reason) === reason ? "an object without a message" : String(reason);
  // Without the cause, which may contain a password that the server has repeated.
  return removePassword(new Error(readText(reason) ?? `the driver failed with ${value}`));
}
