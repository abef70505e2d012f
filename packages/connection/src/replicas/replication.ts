/** How many replicas have to acknowledge a script, and how long they may take. */
export interface Replication {
  readonly minReplicas: number;
  readonly waitTimeoutMs: number;
}

/** The options of an adapter that decide it. */
interface ReplicationOptions {
  readonly minReplicas?: number | undefined;
  readonly timeoutMs?: number | undefined;
}

/** The shortest timeout that the core gives a node by default, unless `ttlMs` is below a second. */
const USUAL_TIMEOUT_MS = 500;

/** The share of the node's timeout for one WAIT. A command may have to sit out an earlier WAIT before its own. */
const WAIT_SHARE = 0.4;

/**
 * Reads the option `minReplicas`. Returns undefined if it is off.
 *
 * @throws TypeError or RangeError if it is not a whole number of at least 0.
 */
export function resolveReplication(options: ReplicationOptions): Replication | undefined {
  const { minReplicas = 0, timeoutMs = USUAL_TIMEOUT_MS } = options;
  const rule = "minReplicas must be a whole number of at least 0";
  if (typeof minReplicas !== "number") throw new TypeError(`${rule}, got a ${typeof minReplicas}`);
  if (!Number.isSafeInteger(minReplicas) || minReplicas < 0)
    throw new RangeError(`${rule}, got ${minReplicas}`);
  if (minReplicas === 0) return undefined;
  // With 0, WAIT would block forever.
  return { minReplicas, waitTimeoutMs: Math.max(1, Math.floor(timeoutMs * WAIT_SHARE)) };
}

/**
 * Returns the name under which nodes share an attached object. Nodes with different replication get different names, and
 * so different connections, because the WAIT of one must not block another.
 */
export const sharedName = (name: string, replication: Replication | undefined): string =>
  replication ? `${name}.${replication.minReplicas}.${replication.waitTimeoutMs}` : name;
