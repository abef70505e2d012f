import type { Command } from "@redlatch/core";
import { LOCKS_AT_RISK, NODES_READ_SERVER } from "@redlatch/core/internal";
import type { KnownMaster, UserClient } from "../src/index.ts";
import { FakeServer } from "./fake-driver.ts";
import { pass, peek } from "./fake-time.ts";
import { superviseConnected } from "./supervise.ts";

export const PAUSE_MS = 10_000;
export const HOUR_MS = 3_600_000;

const isReading = ([, script]: Command) => script === NODES_READ_SERVER.lua;
export const countReadings = ({ commands }: FakeServer) => commands.filter(isReading).length;

/** A server that answers readings, and follows the options of an acquisition. */
export function startRun(
  id: string,
  {
    ageMs = 0,
    formerMaster = "",
    hasBacklog = true,
    mode = "standalone",
    loadedKeys = 0,
    role = "master",
    aof = ["aof_enabled:0"],
  } = {},
) {
  const startMs = performance.now() - ageMs;
  const readInfo = () =>
    [
      `redis_mode:${mode}`,
      `run_id:${id}`,
      `uptime_in_seconds:${Math.floor((performance.now() - startMs) / 1_000)}`,
      `role:${role}`,
      `master_replid:${id}`,
      `master_replid2:${formerMaster || 0}`,
      `second_repl_offset:${formerMaster ? 1 : -1}`,
      `repl_backlog_active:${Number(hasBacklog)}`,
      `rdb_last_load_keys_loaded:${loadedKeys}`,
      ...aof,
    ].join("\r\n");
  const acquire = (command: Command) => {
    const expected = command.includes("expects") ? command[command.indexOf("expects") + 1]! : "";
    const isExpected = expected.split(" ").some((field) => readInfo().includes(field));
    const abstains = command.includes("abstains") || !isExpected;
    return abstains ? new Error("ABSTAINS from new locks") : 1;
  };
  return new FakeServer({ EVAL: readInfo, EVALSHA: acquire });
}

export type RunOptions = Parameters<typeof startRun>[1];

/** A proxy that sends each key to the shard of that name. */
export function routeByKey(shards: Record<string, FakeServer>) {
  const route = (command: Command) => shards[command[3]!]!.send(command);
  return new FakeServer({ EVAL: route, EVALSHA: route });
}

export async function connectTo(server: FakeServer, options: Partial<UserClient> = {}) {
  const supervised = await superviseConnected({ ...options, server } as Partial<UserClient>);
  const { supervisor, client, connections } = supervised;
  const attempt = (key: string, wait?: { waitedMs(): number }) => {
    const serverCheck = { pauseMs: PAUSE_MS, refusedRisk: LOCKS_AT_RISK, wait };
    const options = { key, signal: new AbortController().signal, serverCheck };
    return peek(supervisor.send(["EVALSHA", "sha", "1", key], options, "node"));
  };
  return {
    ...supervised,
    attempt,
    /** Asks for a lock as the core does. Resolves with how long the node abstains, or 0. */
    async lock(key = "a") {
      let outcome = await attempt(key);
      if (Object(outcome).needsResend) outcome = await attempt(key);
      return outcome === 1 ? 0 : (Object(outcome).quarantinedMs ?? outcome);
    },
    lose: () => connections.at(-1)!.lose(),
    async reconnect(next = client.server) {
      client.server = next;
      supervisor.open();
      await pass();
    },
  };
}

/** A Cluster in which each key has the master that `place` has given it. */
export async function connectToCluster() {
  const connected = await connectTo(new FakeServer(), {
    isInCluster: true,
    hasSeveralMasters: true,
  });
  const masters = new Map<string, KnownMaster>();
  connected.first.findMaster = (key) => masters.get(key);
  connected.first.findAddress = (key) => masters.get(key)?.address;
  /** Returns a function that ends the connection to this master. */
  const place = (key: string, address: string, server: FakeServer) => {
    let endMs = Infinity;
    masters.set(key, { address, send: (command) => server.send(command), readEndMs: () => endMs });
    return () => {
      endMs = performance.now();
    };
  };
  /** Reports the loss of a master, and has no connection to it until the next `place`. */
  const loseMaster = (key: string) => {
    masters.delete(key);
    connected.first.loseServer();
  };
  return { ...connected, place, loseMaster };
}
