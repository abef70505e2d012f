import { markNotSent, markOwnError } from "../base/error-kinds.ts";
import { isSibling } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";

/**
 * Adapts a node whose client is connected to twemproxy. All servers behind the proxy are one node.
 *
 * twemproxy sends a script to the server of its first key, even if other keys belong to other servers. Leases on
 * several resources are therefore refused. All else works. The proxy has no subscriptions, so waiting processes poll.
 * Locks get lost while the proxy's list of servers changes, and with `auto_eject_hosts`.
 *
 * A semaphore asks for one permit after the other, so a refusal takes a round trip for each permit. Waiting processes
 * get permits in no particular order, and a `weight` above 1 throws a TypeError.
 *
 * @param node - Its client needs options that keep it from sending commands which the proxy refuses.
 * @throws TypeError if the node has the option `minReplicas`.
 * @example
 * ```ts
 * import { behindTwemproxy, Redlock } from "@redlatch/core";
 * import { ioredisNode } from "@redlatch/ioredis";
 * import { Redis } from "ioredis";
 *
 * const client = new Redis("redis://10.0.0.1:22121", {
 *   protocol: 2,
 *   enableReadyCheck: false,
 *   disableClientInfo: true,
 * });
 * const redlock = new Redlock([behindTwemproxy(ioredisNode(client))]);
 * ```
 */
export function behindTwemproxy(node: RedisNode): RedisNode {
  if (node.minReplicas)
    throw new TypeError("minReplicas does not work behind twemproxy, which has no WAIT: remove it");
  const { name, timeoutMs, client, keyPrefix, watchServer } = node;
  // Not `ordered`: the proxy may have several connections to a server.
  return {
    name,
    timeoutMs,
    client,
    keyPrefix,
    // A return notice would reach only one of the servers.
    watchServer: watchServer && ((listener, listKeys) => watchServer(listener, listKeys)),
    get atMostOnce() {
      return node.atMostOnce ?? node.ordered;
    },
    get serverName() {
      return node.serverName;
    },
    get notReady() {
      return node.notReady;
    },
    async send(command, options) {
      const [, , count, first = "", ...rest] = command;
      const others = /^EVAL/.test(command[0]) ? rest.slice(0, Number(count) - 1) : [];
      if (others.some((key) => !isSibling(node, key, first))) {
        const why =
          "twemproxy sends a script to the server of its first key, and these may be on several: lock one resource per lease";
        throw markNotSent(markOwnError(new Error(why), "several servers"));
      }
      return node.send(command, options);
    },
  };
}
