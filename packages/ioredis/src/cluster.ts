import { type Connection, computeHashSlot, type Master } from "@redlatch/connection";
import type { Command } from "@redlatch/core";
import { markConnectionLost } from "@redlatch/core/internal";
import { call } from "./call.ts";
import type { Driver } from "./client.ts";
import { passKeepAliveToSubscriber } from "./sockets/keep-alive.ts";
import { unrefSubscriber } from "./sockets/unref.ts";

/** Sends commands through a Cluster, which follows redirections, or straight to one of its masters. */
export function routeCluster(
  cluster: Driver,
): Pick<Connection, "send" | "findMaster" | "subscribe"> {
  const masters = new WeakMap<Driver, Master>();
  return {
    send: (command) => send(cluster, command),
    findMaster(key) {
      const slot = computeHashSlot((cluster.options.keyPrefix ?? "") + key);
      const address = cluster.slots?.[slot]?.[0];
      const node = cluster
        .nodes("master")
        .find(({ options }) => `${options.host}:${options.port}` === address);
      if (!node) return undefined;
      if (!masters.has(node)) masters.set(node, { send: (command) => send(node, command) });
      return masters.get(node);
    },
    async subscribe(channel) {
      await cluster.subscribe(channel).catch(reportLoss);
      unrefSubscriber(cluster);
      passKeepAliveToSubscriber(cluster);
    },
  };
}

const send = (driver: Driver, command: Command): Promise<unknown> =>
  call(driver, command).catch(reportLoss);

const CLOSED = "Connection is closed.";

/** A Cluster stays ready if it loses one of its connections, so only the error tells of that. */
function reportLoss(error: Error): never {
  throw error.message === CLOSED ? markConnectionLost(error) : error;
}
