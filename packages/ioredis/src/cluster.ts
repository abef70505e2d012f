import { type Connection, computeHashSlot, type KnownMaster } from "@redlatch/connection";
import type { Command } from "@redlatch/core";
import { markConnectionLost } from "@redlatch/core/internal";
import { call } from "./call.ts";
import type { Driver } from "./client.ts";
import { createSlotRefresh } from "./slot-refresh.ts";
import { passKeepAliveToSubscriber } from "./sockets/keep-alive.ts";
import { unrefSubscriber } from "./sockets/unref.ts";

/** Sends commands through a Cluster, which follows redirections, or straight to one of its masters. */
export function routeCluster(
  cluster: Driver,
): Pick<Connection, "send" | "findMaster" | "findAddress" | "subscribe" | "unsubscribe"> {
  const masters = new WeakMap<Driver, KnownMaster>();
  const getMaster = (node: Driver): KnownMaster =>
    masters.getOrInsertComputed(node, () => followMaster(node));
  const findAddress = (key: string): string | undefined => {
    const slot = computeHashSlot((cluster.options.keyPrefix ?? "") + key);
    return cluster.slots?.[slot]?.[0];
  };
  const findMaster = (key: string): KnownMaster | undefined => {
    const address = findAddress(key);
    const known = cluster.nodes("master").map(getMaster);
    const find = (wanted: string | undefined) => known.find((master) => master.address === wanted);
    // After a MOVED, ioredis 5 lists the address that the server has named, until it has refreshed its slots.
    return find(address) ?? find(address && applyNatMap(cluster, address));
  };
  const withSlotRefresh = createSlotRefresh(cluster);
  return {
    send: (command) => withSlotRefresh(() => send(cluster, command)),
    // ioredis does not document `slots`. Without it, the Cluster routes all commands.
    ...(Array.isArray(cluster.slots) && { findMaster, findAddress }),
    async subscribe(channel) {
      await cluster.subscribe(channel).catch(reportLoss);
      unrefSubscriber(cluster);
      passKeepAliveToSubscriber(cluster);
    },
    unsubscribe: (channel) => cluster.unsubscribe(channel),
  };
}

function applyNatMap({ options: { natMap } }: Driver, address: string): string | undefined {
  const mapped = typeof natMap === "function" ? natMap(address) : natMap?.[address];
  return mapped ? `${mapped.host}:${mapped.port}` : undefined;
}

function followMaster(node: Driver): KnownMaster {
  let endMs = Infinity;
  node.on("end", () => {
    endMs = performance.now();
  });
  return {
    address: `${node.options.host}:${node.options.port}`,
    send: (command) => send(node, command),
    readEndMs: () => endMs,
  };
}

const send = (driver: Driver, command: Command): Promise<unknown> =>
  call(driver, command).catch(reportLoss);

const CLOSED = "Connection is closed.";

/** A Cluster stays ready if it loses one of its connections, so only the error tells of that. */
function reportLoss(error: Error): never {
  throw error.message === CLOSED ? markConnectionLost(error) : error;
}
