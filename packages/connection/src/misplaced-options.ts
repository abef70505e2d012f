import { checkRuntime } from "@redlatch/core/internal";

/** The options of a Redlock, except `signal`, which the configuration of an Upstash client also has. */
const REDLOCK_OPTIONS = [
  "allowEviction",
  "autoExtend",
  "clock",
  "driftFactor",
  "fencing",
  "freeShare",
  "keepLostKeys",
  "keyPrefix",
  "maxHoldMs",
  "minHoldMs",
  "nodeTimeoutMs",
  "onLost",
  "onNodeListMismatch",
  "outageWaitMs",
  "owner",
  "random",
  "restartGuard",
  "retryDelayMs",
  "retryJitter",
  "ttlMs",
  "waitMs",
  "waitUntil",
  "wakeUp",
];

/** Our own option, and those in the configuration of a cluster or sentinel of node-redis. */
const REPLICA_OPTIONS = ["minReplicas", "useReplicas", "replicaPoolSize"];

/** The second fix for a misplaced prefix. Processes with different prefixes do not exclude each other. */
export const PREFIX_ADVICE =
  "To give them a prefix, pass it to new Redlock(nodes, { keyPrefix }). That renames the keys, so stop the old processes first";

/**
 * Refuses options that an adapter would ignore, so that the program would rely on a protection that is not there. Other
 * unknown options pass, because programs give their client's configuration to the adapter.
 *
 * @param clientPrefix - The `keyPrefix` of the client, if it has one. The same prefix in `options` is no mistake.
 * @throws Error if the runtime is too old.
 * @throws TypeError for an option of the Redlock, or a misspelt `minReplicas`.
 */
export function refuseMisplacedOptions(options: object, clientPrefix?: unknown): void {
  // Every adapter gets here before it listens to its client or connects.
  checkRuntime();
  for (const name of Object.keys(options)) {
    const fix = findFix(name);
    if (!fix) continue;
    const value: unknown = Reflect.get(options, name);
    const isOfClient = name === "keyPrefix" && value === clientPrefix;
    if (value === undefined || value === null || isOfClient) continue;
    throw new TypeError(`${name} is not an option of an adapter: ${fix}`);
  }
}

function findFix(name: string): string | undefined {
  if (name === "keyPrefix")
    return `remove it, which leaves the locks where they are. ${PREFIX_ADVICE}`;
  if (REDLOCK_OPTIONS.includes(name)) return `pass it to new Redlock(nodes, { ${name} })`;
  const isMisspelt = /replica|^min_?rep/i.test(name) && !REPLICA_OPTIONS.includes(name);
  return isMisspelt ? "rename it to minReplicas, or remove it" : undefined;
}
