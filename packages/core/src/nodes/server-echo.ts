import { editMessage } from "./visit-errors.ts";

/** Removes a server's echo of any command from an error's message and stack. */
export function hideEcho(error: Error): void {
  editMessage(error, (text) => cutEcho(text, ""));
}

/**
 * Cuts off the first arguments of a command, which a server repeats if it does not know the command.
 *
 * @param lead - A pattern for the text before the echo, which stays.
 */
export function cutEcho(text: string, lead: string): string {
  return text.replace(new RegExp(`(${lead}), with args beginning with:.*`, "gi"), "$1");
}
