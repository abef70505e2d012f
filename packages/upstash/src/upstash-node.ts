import { isFetchAtMostOnce, refuseMisplacedOptions } from "@redlatch/connection";
import type { RedisNode } from "@redlatch/core";
import { getHttpClient, linkSyncTokenHeader, type UpstashClient } from "./client.ts";
import { Database } from "./database.ts";
import { createSender } from "./sender.ts";

/** Options of {@link upstashNode}. */
export interface UpstashNodeOptions {
  /**
   * The name of the node in votes, events and errors. Must be unique among the nodes of a Redlock and contain no
   * credentials.
   *
   * @defaultValue The URL's host.
   */
  readonly name?: string | undefined;
  /**
   * The default timeout of this node for one command, in milliseconds, at most half of the TTL. `nodeTimeoutMs` of
   * the Redlock overrides it.
   *
   * @defaultValue 1_000, because the first request of a new process needs four round trips for DNS, TCP and TLS.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * Creates a node of a Redlock from an Upstash client: a `Redis` of `@upstash/redis`, from any of its entry points.
 *
 * The adapter uses the client's URL, token, headers and fetch options, and sends its own requests. Commands of one tick
 * share a request. The client's retries, `signal`, `use()`, pipelines and deserialisation do not affect lock commands.
 *
 * The adapter calls `fetch` once for each request, but Deno's `fetch` repeats it if a reused connection is closed or
 * reset. So on Deno, a release that finds no key reports no loss. If a repeated acquisition cannot connect, the adapter
 * assumes that it was never sent, and its key can stay until it expires.
 *
 * The client gets the sync token of each acquisition, so that its reads see what the previous holder has written. You
 * can copy its `readYourWritesSyncToken` to another client, but versions 1.34.5 to 1.38.3 send a copied token only from
 * their second request on.
 *
 * **Requests.** The adapter uses the client's `agent`, `backend`, `keepAlive`, `readYourWrites` and `enableTelemetry`,
 * but not `latencyLogging`. After 32 requests without a response, commands wait up to 10 ms for each other, so that a
 * stall does not open a connection for each call. They do not wait in Workers or in Vercel's Edge runtime.
 *
 * **Failures.** If `fetch` fails or a response breaks off, as after an HTTP/2 GOAWAY, the call retries immediately. A
 * cancelled request is not retried. Nor is a refused connection, except in Workers. A response whose `Age` header is
 * above 0 comes from a cache, and counts as a failed vote. If a proxy answers with an error page, the failed vote has
 * the HTTP status and the beginning of the text, with the REST token and the lock tokens masked.
 *
 * **Process exit.** A request to a hung database keeps a Node process alive. `close()` cancels the requests for locks
 * that you still hold. Those for a lock that you just released can stay open for its `ttlMs`, or, if you call `close()`
 * meanwhile, until `fetch` gives up after five minutes.
 *
 * **In a Cloudflare Worker,** which has six connections for each incoming request, Redlatch cancels slow requests once
 * a majority has decided. A database that hangs still occupies one connection. A request that is cancelled in
 * Cloudflare's queue never reaches its database. If it was an acquisition, an extension sets the key there later. If it
 * was a release, that database denies the lock until its key expires.
 *
 * @param redis - One client for each independent database, not for the replicas of one.
 * @throws TypeError if `redis` is not an Upstash client, has no URL or no token, has credentials or a query in its URL,
 * or was created with a `Requester`.
 * @throws TypeError if `options` has an option of the Redlock, or one about replicas.
 * @example
 * ```ts
 * import { Redlock } from "@redlatch/core";
 * import { upstashNode } from "@redlatch/upstash";
 * import { Redis } from "@upstash/redis";
 *
 * const databases = [
 *   { url: "https://eu1.upstash.io", token: "..." },
 *   { url: "https://us1.upstash.io", token: "..." },
 *   { url: "https://ap1.upstash.io", token: "..." },
 * ];
 * const redlock = new Redlock(databases.map((database) => upstashNode(new Redis(database))));
 * ```
 */
export function upstashNode(redis: UpstashClient, options: UpstashNodeOptions = {}): RedisNode {
  const http = getHttpClient(redis);
  // Ignoring it would leave the user with a protection that is not there.
  if (Reflect.get(options, "minReplicas"))
    throw new TypeError(
      "minReplicas does not work over HTTP, as WAIT needs a connection: remove it",
    );
  refuseMisplacedOptions(options);
  const { name = new URL(http.baseUrl).host, timeoutMs = 1_000 } = options;
  linkSyncTokenHeader(http);
  return {
    name,
    timeoutMs,
    client: redis,
    atMostOnce: isFetchAtMostOnce(),
    send: createSender(new Database(http)),
  };
}
