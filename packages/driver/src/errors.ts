import { removePassword } from "@redlatch/core/internal";

/** Returns what a driver's error says, if it says anything. */
export function readText(reason: unknown): string | undefined {
  const { message, code, description } = Object(reason);
  return [reason, message, code, description].find((text) => typeof text === "string" && text);
}

/** A driver may reject with anything, but the supervisor needs an error that it can print, mark, and remove a password from. */
export function toError(reason: unknown): Error {
  // In Jest, `instanceof` does not recognise the errors of Node.js.
  const isError =
    reason instanceof Error || Object.prototype.toString.call(reason) === "[object Error]";
  if (isError && Object.isExtensible(reason)) return removePassword(reason as Error);
  const value = Object(reason) === reason ? "an object without a message" : String(reason);
  // Without the cause, which may contain a password that the server has repeated.
  return removePassword(new Error(readText(reason) ?? `the driver failed with ${value}`));
}
