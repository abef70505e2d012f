import type { Command } from "@redlatch/core";
import { NODES_READ_SERVER, NODES_UPDATE_RETURN_NOTICE } from "@redlatch/core/internal";
import type { Connection, KnownMaster, Master, UserClient } from "../driver.ts";
import { runOnMaster } from "../run-on-master.ts";
import { Acknowledgements } from "./acknowledgements.ts";
import type { Replication } from "./replication.ts";

/** Returns a client on whose connections a script is answered only when the replicas have acknowledged it. */
export const requireReplicas = (client: UserClient, replication: Replication): UserClient => ({
  ...client,
  get isOpen() {
    return client.isOpen;
  },
  // The user's connection must not stand in: WAIT would block it, and it may reconnect between a script and its WAIT.
  isReady: false,
  connect: (events) => awaitReplicas(client.connect(events), replication, client.keyPrefix),
});

function awaitReplicas(
  connection: Connection,
  replication: Replication,
  keyPrefix: string | undefined,
): Connection {
  const byMaster = new WeakMap<Master, Acknowledgements>();
  let lastUsed: Acknowledgements | undefined;
  const sendTo = (master: Master, script: Command, key: string): Promise<unknown> => {
    if (!isVote(script)) return master.send(script, key);
    lastUsed = byMaster.getOrInsertComputed(
      master,
      () => new Acknowledgements(master, replication, keyPrefix),
    );
    return lastUsed.send(script, key);
  };
  const replicated = new WeakMap<Master, KnownMaster>();
  const findMaster = (key: string): KnownMaster | undefined => {
    const master = connection.findMaster?.(key);
    if (!master) return undefined;
    return replicated.getOrInsertComputed(master, () => ({
      ...master,
      send: (script, key) => sendTo(master, script, key),
    }));
  };
  return {
    ...(connection.findMaster && {
      findMaster,
      findAddress: (key) => connection.findAddress?.(key),
    }),
    subscribe: (channel) => connection.subscribe(channel),
    unsubscribe: (channel) => connection.unsubscribe(channel),
    close: () => connection.close(),
    get isReady() {
      return connection.isReady;
    },
    get notReady() {
      return lastUsed?.isWaiting
        ? "WAIT for the replicas (minReplicas) has not returned"
        : undefined;
    },
    send(command, firstKey) {
      if (!isVote(command)) return connection.send(command, firstKey);
      const [, , , key = firstKey] = command;
      if (!connection.findMaster) return sendTo(connection, command, key);
      // A Cluster would pass a script and its WAIT to different servers.
      return runOnMaster(connection, key, (master) => sendTo(master, command, key));
    },
  };
}

/** Only scripts yield votes. Those of the server check do not, and have to work while replicas are missing. */
const isVote = ([name, script, _keyCount, key]: Command): boolean =>
  name.startsWith("EVAL") &&
  key !== undefined &&
  script !== NODES_READ_SERVER.lua &&
  script !== NODES_UPDATE_RETURN_NOTICE.lua;
