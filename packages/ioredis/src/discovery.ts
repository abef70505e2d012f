import { after, type Connection, type ConnectionEvents, SILENCE_MS } from "@redlatch/connection";
import type { Address, Driver } from "./client.ts";
import { connect } from "./connection.ts";
import type { RefusedDatabase } from "./database.ts";
import {
  duplicateBehindSentinels,
  duplicateCluster,
  duplicateClusterFromKnownNodes,
  duplicateServer,
} from "./duplicate.ts";

export type Connect = (events: ConnectionEvents) => Connection;

/** When an attempt counts as stuck. The supervisor starts another one later than that. */
const STUCK_MS = SILENCE_MS / 2;

/** Returns the function that opens the connections of a client. */
export function createConnect(client: Driver, refusedDatabase?: RefusedDatabase): Connect {
  const { sentinels } = client.options;
  if (!client.isCluster && !sentinels) return (events) => connect(duplicateServer(client), events);
  const discovery = new Discovery(client, refusedDatabase);
  return (events) => discovery.connect(events);
}

/**
 * Chooses whom a new connection asks for the masters: a Sentinel, or a node of a Cluster. The listed addresses may be
 * gone, while the user's client works with others that it has learned of. So there are several routes, which take turns
 * until one works. Later connections begin with that one.
 */
class Discovery {
  readonly #client: Driver;
  readonly #refusedDatabase: RefusedDatabase | undefined;
  #route = 0;

  constructor(client: Driver, refusedDatabase: RefusedDatabase | undefined) {
    this.#client = client;
    this.#refusedDatabase = refusedDatabase;
  }

  /** If the first attempt fails although the user's client works, a second one follows at once. */
  connect(events: ConnectionEvents): Connection {
    let isFirstAttempt = true;
    let current = this.#attempt({
      ...events,
      onReady: () => {
        isFirstAttempt = false;
        events.onReady();
      },
      onFailure: (cause) => {
        if (!isFirstAttempt || this.#client.status !== "ready") return events.onFailure(cause);
        current.close();
        current = this.#attempt(events);
      },
    });
    return {
      get isReady() {
        return current.isReady;
      },
      send: (command, key) => current.send(command, key),
      ...(current.findMaster && {
        findMaster: (key) => current.findMaster?.(key),
        findAddress: (key) => current.findAddress?.(key),
      }),
      subscribe: (channel) => current.subscribe(channel),
      unsubscribe: (channel) => current.unsubscribe(channel),
      close: () => current.close(),
    };
  }

  /** Takes the current route, and moves on to the next if it fails or is stuck. Reports nothing after its close. */
  #attempt({ onReady, onFailure, ...otherEvents }: ConnectionEvents): Connection {
    const route = this.#route;
    let state: "opening" | "open" | "closed" = "opening";
    const leaveRoute = (): void => {
      if (state === "opening" && this.#route === route) this.#route++;
    };
    const cancelTimer = after(STUCK_MS, leaveRoute);
    const driver = duplicateForRoute(this.#client, route);
    this.#refusedDatabase?.watch(driver);
    const connection = connect(driver, {
      ...otherEvents,
      onReady: () => {
        if (state === "closed") return;
        state = "open";
        this.#route = route;
        onReady();
      },
      onFailure: (cause) => {
        leaveRoute();
        if (state !== "closed") onFailure(cause);
      },
    });
    const { close } = connection;
    connection.close = () => {
      state = "closed";
      cancelTimer();
      close();
    };
    return connection;
  }
}

/** Every other route uses what the client knows now, provided that it works. The route also rotates the Sentinels. */
function duplicateForRoute(client: Driver, route: number): Driver {
  const usesKnown = route % 2 === 1 && client.status === "ready";
  const listed = client.options.sentinels;
  if (!listed) return usesKnown ? duplicateClusterFromKnownNodes(client) : duplicateCluster(client);
  const known = client.connector?.sentinelIterator?.sentinels ?? listed;
  return duplicateBehindSentinels(client, rotate(usesKnown ? known : listed, route));
}

function rotate(addresses: readonly Address[], steps: number): Address[] {
  const first = steps % addresses.length;
  return [...addresses.slice(first), ...addresses.slice(0, first)];
}
