import { hideSecret } from "../runtime/hide-secret.ts";
import { cutEcho } from "./server-echo.ts";
import { editMessage, visitErrors } from "./visit-errors.ts";

/** What precedes a server's echo of a script. The echo may cut a token short, so it is removed as a whole. */
const UNKNOWN_SCRIPT_COMMAND = "unknown command .eval(?:sha)?.";

/** The client of Upstash adds the whole command to each message. */
const REPEATED_BY_CLIENT = /, command was: .*/g;

/** The replacements accept any identifier as a token. A shorter one could be an ordinary word of a message. */
const LEAST_TOKEN_LENGTH = 16;

/**
 * Keeps the arguments of a command out of the logs of a driver's error, because tokens are among them. Never throws.
 *
 * @param value - The value of the lock's keys, if the command has one. Its token is removed wherever a message has it.
 */
export function hideArguments(thrown: unknown, value = ""): void {
  const [token = ""] = value.split(":", 1);
  const removeArguments = (text: string): string => {
    const rest = cutEcho(text, UNKNOWN_SCRIPT_COMMAND).replace(REPEATED_BY_CLIENT, "");
    return token.length >= LEAST_TOKEN_LENGTH ? rest.replaceAll(token, "***") : rest;
  };
  visitErrors(thrown, (error) => {
    // ioredis and node-redis 3 attach the arguments to the error.
    hideSecret(error, "command");
    hideSecret(error, "args");
    editMessage(error, removeArguments);
  });
}
