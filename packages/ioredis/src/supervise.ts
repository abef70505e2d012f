import {
  hidePassword,
  isWorkerd,
  type Replication,
  Supervisor,
  type UserClient,
  warnOfOtherDatabase,
} from "@redlatch/connection";
import { call } from "./call.ts";
import type { Driver } from "./client.ts";
import { connect } from "./connection.ts";
import { nodeName } from "./name.ts";
import { guardInnerConnections, ignoreLaterErrors } from "./socket.ts";

/** Creates the supervisor of a client, whose connections open and close with it. */
export function supervise(client: Driver, replication: Replication | undefined): Supervisor {
  const supervisor = new Supervisor(asUserClient(client), replication);
  let cause: unknown;
  // Without a listener ioredis prints the errors.
  client.on("error", (error) => {
    hidePassword(error);
    ignoreLaterErrors(client);
    cause = error;
  });
  guardInnerConnections(client);
  client.on("ready", () => {
    cause = undefined;
    supervisor.open();
  });
  client.on("end", () => supervisor.close(cause));
  if (client.status !== "wait") supervisor.open();
  return supervisor;
}

function asUserClient(client: Driver): UserClient {
  const { db, redisOptions, password = redisOptions?.password, role, scaleReads } = client.options;
  const usesOnlyMasters = (scaleReads ?? role ?? "master") === "master";
  const user: UserClient = {
    name: nodeName(client),
    database: client.isCluster ? undefined : db || 0,
    keyPrefix: client.options.keyPrefix,
    hasCredentials: Boolean(password),
    isCluster: client.isCluster,
    get isOpen() {
      return client.status !== "end";
    },
    get isReady() {
      return client.status === "ready" && usesOnlyMasters;
    },
    checkDatabase() {
      if ((client.condition?.select ?? user.database) !== user.database) warnOfOtherDatabase(user);
    },
    send: (command) => call(client, command),
    connect(events) {
      // Only the user's connection keeps the process alive. In workerd it would be tied to this request.
      if (client.status === "wait" && !isWorkerd()) client.connect().catch(() => {});
      return connect(client, events);
    },
  };
  return user;
}
