import {
  attach,
  hidePassword,
  type Replication,
  Supervisor,
  sharedName,
  type UserClient,
} from "@redlatch/connection";
import { type Client, type Driver, isCluster, PLAIN_REPLY } from "./client.ts";
import { connect } from "./connection.ts";
import { nodeName } from "./name.ts";
import { watchSelect } from "./select.ts";

/**
 * Returns the supervisor of a client, whose connections open and close with it.
 *
 * @param owner - The pool, cluster or sentinel that the client belongs to.
 */
export function getSupervisor(
  client: Client,
  replication: Replication | undefined,
  owner?: Driver,
): Supervisor {
  return attach(client, sharedName("supervisor", replication), () => {
    const supervisor = new Supervisor(asUserClient(client, owner), replication);
    client.on("ready", () => supervisor.open());
    // Without a listener, an error would end the process.
    client.on("error", (cause) => {
      hidePassword(cause);
      if (!client.isOpen) supervisor.close({ cause });
    });
    // `close()` lets the client's commands finish, and so do we. No event tells it from `destroy()`.
    client.on("end", () => supervisor.close({ drains: true }));
    client.on("connect", () => supervisor.open());
    supervisor.open();
    return supervisor;
  });
}

function asUserClient(client: Client, owner: Driver | undefined): UserClient {
  // Pools, clusters and sentinels have no select().
  const checkDatabase = owner ? undefined : watchSelect(client);
  const isInCluster = owner !== undefined && isCluster(owner);
  const user: UserClient = {
    name: nodeName(client),
    database: isInCluster ? undefined : (client.options.database ?? 0),
    hasCredentials: Boolean(client.options.credentialsProvider),
    hasSeveralMasters: false,
    isInCluster,
    get isOpen() {
      return client.isOpen;
    },
    get isReady() {
      return client.isOpen && client.isReady;
    },
    checkDatabase: (key) => checkDatabase?.(user, key),
    send: (command) => client.sendCommand(command, PLAIN_REPLY),
    connect: (events) => connect(client, events),
  };
  return user;
}
