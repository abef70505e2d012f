import {
  isConnectionLost,
  isNotSent,
  isSelectRefused,
  isServerError,
  isUnknownCommand,
  looksLikeServerError,
} from "@redlatch/core/internal";
import { NoAddressError } from "../connection/cluster-mistakes.ts";
import { inTime } from "../connection/in-time.ts";
import type { Link } from "../connection/link.ts";
import { reasonText } from "../errors/reason.ts";

const TIME_LIMIT_MS = 1_500;

const SENTINEL =
  "is a Sentinel, which stores no locks. Write redis+sentinel://host:port/mymaster, with the name of its master";

/** What a server, or TLS, says when it refuses a connection, and what that means. */
const CAUSES: readonly (readonly [sign: RegExp, message: string])[] = [
  [
    /\bERR max number of clients/,
    "has reached maxclients. Raise that limit, or close other connections. See Redlatch's docs/operations.md#servers",
  ],
  [
    /\bDENIED (Redis is r|R)unning in protected mode/,
    "is in protected mode, so it accepts only clients on its own machine. Give it a password, and put that in the address",
  ],
  [
    /^HTTP\//,
    "is a web server, not Redis. Check the port, or write https:// if it is the REST API of Upstash",
  ],
  [/alert certificate required/, "needs a client certificate. Pass one with --cert and --key"],
  [
    /alert (unknown ca|(bad|unsupported) certificate|certificate (expired|revoked|unknown))/,
    "needs a client certificate that it trusts. Pass a valid one with --cert and --key",
  ],
  // That is all that TLS 1.2 says about a missing certificate.
  [
    /alert handshake failure/,
    "refuses the TLS handshake. If it needs a client certificate, pass one with --cert and --key. Otherwise check --sni, and its ciphers",
  ],
];

/**
 * Finds out why the first contact with a server has failed, and returns the cause and its fix if it can. When the
 * server has given no reason, it opens one more connection to read it. If the server stays silent, it sends an HTTP
 * request, without the password.
 */
export async function diagnose(link: Link, failure: Error): Promise<string | undefined> {
  if (failure instanceof NoAddressError) return failure.message;
  // An unknown command alone proves no Sentinel, because `rename-command` gives the same error.
  if (isUnknownCommand(failure)) return (await isSentinel(link)) ? SENTINEL : undefined;
  if (isSelectRefused(failure.cause))
    return `refuses database ${link.address.options.db}: ${reasonText(failure.cause as Error)}`;
  const cause = recognize(failure.message);
  if (cause || !failedWithoutReply(failure)) return cause;
  return recognize((await link.probe?.()) ?? "");
}

const recognize = (text: string): string | undefined =>
  CAUSES.find(([sign]) => sign.test(text))?.[1];

async function isSentinel(link: Link): Promise<boolean> {
  if (!link.isSentinel) return false;
  return inTime(link.isSentinel(), TIME_LIMIT_MS, link.node).catch(() => false);
}

/**
 * Whether the connection has failed without a reply from Redis. Otherwise a probe could only mislead: if the server has
 * accepted our connections, these may be what fills it.
 */
function failedWithoutReply(failure: Error): boolean {
  const hasReplied = isServerError(failure) || looksLikeServerError(failure.cause);
  return !hasReplied && (isNotSent(failure) || isConnectionLost(failure));
}
