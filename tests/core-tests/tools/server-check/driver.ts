import type { Command } from "@redlatch/core";
import type {
  Connection,
  ConnectionEvents,
  KnownMaster,
  UserClient,
} from "../../../../packages/connection/src/index.ts";
import { findAddress, findReachable, type Run } from "./runs.ts";
import { createLossError, type Network, Socket } from "./socket.ts";

/** The keys of the locks. Outside a Cluster, both are on the shard of the first. */
export const KEYS = ["a", "b"] as const;

const REFUSED = "connect ECONNREFUSED";

/** Creates what an adapter gives to its supervisor. */
export function createClient(network: Network, isInCluster: boolean): UserClient {
  return {
    name: "simulated",
    database: undefined,
    hasCredentials: true,
    hasSeveralMasters: isInCluster || network.history.traits.isPool,
    isInCluster,
    isOpen: true,
    isReady: false,
    send: () => Promise.reject(new Error("there is no connection to fall back on")),
    connect(events) {
      const onFailure = (cause: unknown): void => {
        network.history.failures.push({ atMs: network.clock.monotonicMs(), address: undefined });
        events.onFailure(cause);
      };
      return (isInCluster ? connectToCluster : connectToServer)(network, { ...events, onFailure });
    },
  };
}

/** Resolves after a round trip, with the run that has accepted the connection. */
function dial({ clock, runs, history }: Network, shard: string): Promise<Run | undefined> {
  const { latencyMs, cuts } = history.traits;
  return new Promise((resolve) => {
    clock.after(2 * latencyMs, () => {
      const nowMs = clock.monotonicMs();
      const isCut = cuts.some(({ fromMs, toMs }) => fromMs <= nowMs && nowMs < toMs);
      resolve(isCut ? undefined : findReachable(runs, shard, nowMs));
    });
  });
}

const NO_SUBSCRIPTIONS = { subscribe: async () => {}, unsubscribe: async () => {} };

function connectToServer(network: Network, events: ConnectionEvents): Connection {
  let socket: Socket | undefined;
  let isClosed = false;
  dial(network, KEYS[0]).then((run) => {
    if (isClosed) return;
    if (!run) return events.onFailure(new Error(REFUSED));
    socket = new Socket(network, run, () => events.onFailure(createLossError()));
    events.onReady();
  });
  return {
    ...NO_SUBSCRIPTIONS,
    get isReady() {
      return socket?.isOpen === true;
    },
    send: (command) => socket?.send(command) ?? Promise.reject(createLossError()),
    close() {
      isClosed = true;
      socket?.close();
    },
  };
}

/** Like an ioredis Cluster, it forgets a master whose connection is lost, and finds it again by a command. */
function connectToCluster(network: Network, events: ConnectionEvents): Connection {
  const masters = new Map<string, KnownMaster & { readonly socket: Socket }>();
  let state: "opening" | "open" | "closed" = "opening";

  function addMaster(run: Run): void {
    const socket = new Socket(network, run, () => {
      masters.delete(run.shard);
      events.onServerLost?.();
    });
    masters.set(run.shard, {
      socket,
      address: run.address,
      send: (command) => socket.send(command),
      readEndMs: () => socket.contact.closedMs,
    });
  }

  async function send(command: Command, key: string): Promise<unknown> {
    const run = masters.has(key) ? undefined : await dial(network, key);
    if (run && state === "open" && !masters.has(key)) addMaster(run);
    return masters.get(key)?.send(command, key) ?? Promise.reject(createLossError());
  }

  Promise.all(KEYS.map((key) => dial(network, key))).then((runs) => {
    if (state === "closed") return;
    const nowMs = network.clock.monotonicMs();
    if (!runs.some((run) => run && run.readyMs <= nowMs))
      return events.onFailure(new Error(REFUSED));
    state = "open";
    for (const run of runs) if (run) addMaster(run);
    events.onReady();
  });
  return {
    ...NO_SUBSCRIPTIONS,
    get isReady() {
      return state === "open";
    },
    send,
    findMaster: (key) => masters.get(key),
    findAddress: (key) => findAddress(network.runs, key, network.clock.monotonicMs()),
    close() {
      state = "closed";
      for (const { socket } of masters.values()) socket.close();
      masters.clear();
    },
  };
}
