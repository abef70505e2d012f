import { type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { UsageError } from "../errors/usage-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { ClusterDatabaseError } from "./cluster-mistakes.ts";
import { findAddresses, type NodeOptions } from "./find-addresses.ts";
import { FIRST_CONTACT_MS, type Link } from "./link.ts";
import { type LockSettings, readLockSettings } from "./lock-settings.ts";
import { type MismatchAction, reportMismatch } from "./node-list-mismatch.ts";
import { onlyLook } from "./only-look.ts";
import { openLink } from "./open-link.ts";
import { readTlsOptions } from "./tls.ts";

/** The process exits after its Redlock has closed, so it does not wait for slow work. */
const CLOSE_GRACE_MS = 5_000;

/** The connections of a command to its Redis servers. */
export interface Connection {
  readonly redlock: Redlock;
  /** One for each server, in the order of the addresses. */
  readonly nodes: readonly RedisNode[];
  readonly links: readonly Link[];
  /** The option or variable that has the addresses. */
  readonly source: string;
  readonly settings: LockSettings;
  /** Closes the Redlock and disconnects. */
  close(): Promise<void>;
}

/** What differs between the commands. */
interface ConnectOptions {
  /** How many replicas of each server have to acknowledge a lock. */
  readonly minReplicas?: number;
  /** Whether locks get fencing tokens, which can prolong a quarantine. */
  readonly fencing?: boolean;
  /** Whether a server may grant locks although it is about to evict keys. */
  readonly allowEviction?: boolean | undefined;
  /** Only commands that take locks compare their servers with those of other clients. */
  readonly onNodeListMismatch?: MismatchAction;
  /** Whether the command goes on if the database in the address of a Cluster is wrong, to report that itself. */
  readonly reportsDatabase?: boolean;
  /** Whether the command takes no lock, and so must not store the restart guard. */
  readonly onlyLooks?: boolean;
}

/**
 * Connects to the servers that the options or the environment name. Resolves when a majority has answered, or when that
 * is not possible within five seconds: the first command of the Redlock then says which servers fail, and why.
 *
 * @throws UsageError if the addresses or settings are wrong.
 * @throws Interruption if this process was told to stop.
 */
export async function connect(
  options: NodeOptions,
  { environment, interrupted, stderr }: Pick<Terminal, "environment" | "stderr" | "interrupted">,
  {
    minReplicas = 0,
    fencing = false,
    allowEviction = false,
    onNodeListMismatch = "ignore",
    reportsDatabase = false,
    onlyLooks = false,
  }: ConnectOptions = {},
): Promise<Connection> {
  const { addresses, source } = findAddresses(options, environment);
  // That is what a missing secret leaves.
  if (source.startsWith("REDIS_") && environment["REDLATCH_NODES"] !== undefined)
    stderr.write(`redlatch: REDLATCH_NODES is empty, so the servers are those of ${source}\n`);
  const tls = readTlsOptions(options, addresses);
  const settings = readLockSettings(environment);
  if (minReplicas > 0 && addresses.some(({ kind }) => kind === "rest"))
    throw new UsageError(
      "--min-replicas and REDLATCH_MIN_REPLICAS do not work over HTTP, as WAIT needs a connection",
    );
  const links = addresses.map((address) => openLink(address, tls, minReplicas));
  const disconnect = (): void => {
    for (const link of links) link.close();
  };
  try {
    const nodes = links.map(({ node }) => node);
    const redlock = createRedlock(nodes, {
      ...settings,
      fencing,
      allowEviction,
      onNodeListMismatch,
    });
    if (onlyLooks) onlyLook(redlock);
    reportMismatch(redlock, { stderr });
    const failures = await firstContact(links, settings, interrupted);
    interrupted.throwIfAborted();
    if (!reportsDatabase) refuseWrongDatabases(failures, links.length);
    const close = (): Promise<void> =>
      redlock.close({ graceMs: CLOSE_GRACE_MS }).finally(disconnect);
    return { redlock, nodes, links, source, settings, close };
  } catch (error) {
    disconnect();
    throw error;
  }
}

/** Such a node never votes, so waiting would not help if the others are no majority. */
function refuseWrongDatabases(failures: readonly Failure[], nodeCount: number): void {
  const mistakes = failures.filter(({ error }) => error instanceof ClusterDatabaseError);
  if (mistakes.length < nodeCount / 2) return;
  const [{ node, error }] = mistakes as [Failure];
  throw new UsageError(`${node}: ${error.message}`);
}

function createRedlock(nodes: readonly RedisNode[], settings: RedlockOptions): Redlock {
  try {
    // The default TTL would be refused under a shorter restart guard.
    const ttlMs = settings.restartGuard ? settings.restartGuard.maxTtlMs : undefined;
    const redlock = new Redlock(nodes, { ...settings, ttlMs });
    // Otherwise the core prints warnings. Commands say themselves which servers fail, and if a lock is lost.
    redlock.on("error", () => {});
    return redlock;
  } catch (error) {
    // For example, two addresses of one server.
    throw new UsageError((error as Error).message);
  }
}

interface Failure {
  readonly node: string;
  readonly error: Error;
}

/** Waits until a majority has answered, all nodes have answered or failed, or the time is over. Returns the failures. */
async function firstContact(
  links: readonly Link[],
  { keyPrefix }: LockSettings,
  interrupted: AbortSignal,
): Promise<readonly Failure[]> {
  const signal = AbortSignal.timeout(FIRST_CONTACT_MS);
  // A command that every client of the locks may use.
  const key = `${keyPrefix}first-contact`;
  let answers = 0;
  const failures: Failure[] = [];
  await new Promise<void>((resolve) => {
    const stop = (): void => resolve();
    signal.addEventListener("abort", stop);
    interrupted.addEventListener("abort", stop);
    const contacts = links.map(async (link) => {
      try {
        // A Cluster connects now, and not within the timeout of the first lock.
        await Promise.all([link.node.send(["PTTL", key], { key, signal }), link.findShards()]);
        answers++;
        if (answers > links.length / 2) resolve();
      } catch (error) {
        failures.push({ node: link.node.name, error: error as Error });
      }
    });
    Promise.all(contacts).then(stop);
  });
  return failures;
}
