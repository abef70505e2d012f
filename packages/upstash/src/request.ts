import { readAnswer } from "./answer.ts";
import type { HttpClient } from "./client.ts";
import { notSent } from "./not-sent.ts";

/**
 * Sends commands in one request, and never repeats it.
 *
 * The client's own `request()` is not safe for locks. If a signal in the client's configuration has aborted, every
 * failing call resolves with the reason of the abort, and a reason of 1 would look like a grant. It also sends failed
 * requests up to six times, and its errors contain the lock's token but not the HTTP status.
 *
 * @returns A function that returns or throws the reply to the command at an index.
 */
export async function ask(
  { baseUrl, headers, options }: HttpClient,
  commands: readonly (readonly string[])[],
  signal: AbortSignal,
): Promise<(index: number) => unknown> {
  // Without them results are not encoded, and nothing is read from replicas, which never vote.
  const { "Upstash-Encoding": _, "upstash-sync-token": __, ...own } = headers;
  const path = commands.length > 1 ? "/pipeline" : "";
  const response = await fetch(baseUrl + path, {
    ...options,
    // Only if the client has this option, because some versions of workerd reject the field.
    ...(options.cache && { cache: "no-store" }),
    keepalive: options.keepAlive !== false,
    method: "POST",
    headers: own,
    body: JSON.stringify(path ? commands : commands[0]) + randomBlanks(),
    signal,
  }).catch((error) => {
    throw markLostConnection(toFailure(error));
  });
  return readAnswer(response, commands, headers["authorization"]!.slice(7));
}

/** The four characters that may surround a JSON text and mean nothing. */
const BLANKS = " \t\n\r";

/**
 * Makes each request unlike any other. Every extension of a lease is the same command, and a cache in front of fetch,
 * as Next.js has one, would answer all but the first, whatever the `cache` mode says.
 *
 * Not by a header: browsers send only those that the database allows.
 */
function randomBlanks(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  return Array.from(bytes, (byte) => BLANKS[byte & 3]).join("");
}

/**
 * The beginnings of errors of Node and Deno that mean that no connection was opened, so that nothing was sent:
 * `connect ECONNREFUSED …`, `getaddrinfo ENOTFOUND …`, `Connect Timeout Error`, or only a code if the host has several
 * addresses.
 */
const NO_CONNECTION = /^([Cc]onnect |getaddrinfo |E[A-Z]+$)|\(Connect\)/;

/** Adds the cause to an error of fetch, because Node's message is only "fetch failed". */
function toFailure(error: unknown): unknown {
  const { message, cause } = Object(error);
  const fact = cause?.message || cause?.code;
  if (!fact) return error;
  const failure = new Error(`${message}: ${fact}`, { cause });
  return NO_CONNECTION.test(fact) ? notSent(failure) : failure;
}

/** How Node, Deno, Bun and workerd report a connection that ended before the answer, such as one that was kept alive. */
const CONNECTION_LOST = /ECONNRESET|EPIPE|side closed|connection (was )?(closed|reset|lost)/i;

/** Tells the core that another request may well work. Under Jest, an error of fetch is no instance of our `Error`. */
const markLostConnection = (error: unknown): unknown =>
  CONNECTION_LOST.test(Object(error).message)
    ? Object.assign(error as Error, { isConnectionLost: true })
    : error;
