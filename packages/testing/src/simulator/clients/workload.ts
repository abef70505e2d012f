import { isRedlockError, type LeaseHandle } from "@redlatch/core";
import { CallerAborted } from "./counted-signal.ts";
import type { Holding } from "./holding.ts";
import type { SimulatedClient } from "./simulated-client.ts";

/** The part of a simulation that its workload needs. */
export interface Surroundings {
  readonly resources: readonly string[];
  readonly nodes: readonly unknown[];
  /** Whether the keys of a lost lease can come back. The work then does what decides how long they stay. */
  readonly checksServers: boolean;
  /** Whether no more acquisitions are needed. */
  isStopping(): boolean;
  /** Sends a handle to some client, which restores the lease and uses it. It may also arrive twice. */
  send(handle: LeaseHandle, from: SimulatedClient): void;
  /** Whether a used handle is delivered again, as by a queue that delivers at least once. */
  deliversAgain(): boolean;
  /** The work under the lock. */
  readonly section: Section | undefined;
}

/** Your own critical section, which runs while the lease is held. */
export type Section = (holding: Holding, client: SimulatedClient) => Promise<void>;

/** A task of a client, which repeatedly uses the library in all ways. */
export async function work(client: SimulatedClient, around: Surroundings): Promise<void> {
  while (!around.isStopping() && !client.isClosed) {
    try {
      await actOnce(client, around);
    } catch (error) {
      expected(client, error);
      const barredMs = quarantineLeftMs(error, around.nodes.length);
      // Nobody can have a lock until then. It may be hundreds of TTLs.
      if (barredMs > 0) await client.sleep(client.chance.uniform() * barredMs);
    }
    await client.sleep(client.chance.uniform() ** 2 * client.settings.ttlMs * 0.3);
  }
}

/** Restores a lease that another client has sent, and ends it in some way. */
export async function adopt(
  client: SimulatedClient,
  around: Surroundings,
  handle: LeaseHandle,
): Promise<void> {
  try {
    const autoExtend = client.chance.odds(0.3);
    const holding = await restore(client, handle, chooseAutoExtend(autoExtend, undefined));
    await hold(client, around, holding, autoExtend);
    if (around.deliversAgain()) around.send(handle, client);
  } catch (error) {
    expected(client, error);
  }
}

/** Usually tries again if too few nodes have answered, either immediately or after a while. */
async function restore(
  client: SimulatedClient,
  handle: LeaseHandle,
  autoExtend: boolean | undefined,
): Promise<Holding> {
  const { chance, settings } = client;
  for (;;) {
    try {
      return await client.restore(handle, { autoExtend });
    } catch (error) {
      if (!isRedlockError(error, "QUORUM_UNREACHABLE") || chance.odds(0.25)) throw error;
    }
    if (chance.odds(0.5)) await client.sleep(chance.uniform() * settings.nodeTimeoutMs * 2);
  }
}

/** Errors that callers of the library have to expect. */
function expected(client: SimulatedClient, error: unknown): void {
  if (isRedlockError(error) || error instanceof CallerAborted) return;
  // A TTL above the limit of the restart guard.
  if (error instanceof RangeError && client.settings.restartGuard) return;
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  client.violate("error", `${client.id} got an undocumented error: ${text}`);
}

/** How long so many nodes abstain that no quorum is possible, as far as an error tells. */
function quarantineLeftMs(error: unknown, nodes: number): number {
  if (!isRedlockError(error, "QUORUM_UNREACHABLE")) return 0;
  const leftMs = error.votes.flatMap((vote) =>
    vote.outcome === "failed" && vote.quarantinedMs ? vote.quarantinedMs : [],
  );
  const spare = nodes - (Math.floor(nodes / 2) + 1);
  return leftMs.sort((a, b) => b - a)[spare] ?? 0;
}

async function actOnce(client: SimulatedClient, around: Surroundings): Promise<void> {
  const { chance, settings } = client;
  const resource = pickResource(client, around);
  const ttlMs = chance.odds(0.2) ? settings.ttlMs * 2 : undefined;
  const owner = chance.odds(0.2) ? `label of ${client.id}` : undefined;
  const minHoldMs = chance.odds(0.15) ? chance.uniform() * settings.ttlMs : undefined;
  const waitMs = chance.odds(0.1) ? 0 : undefined;
  const maxHoldMs = chance.odds(0.15) ? settings.ttlMs * chance.between(0.3, 3) : undefined;
  const options = { ttlMs, owner, minHoldMs, maxHoldMs };
  switch (chance.weighted({ using: 3, acquire: 5, tryAcquire: 2 })) {
    case "using": {
      const autoExtend = around.checksServers && chance.odds(0.2) ? false : undefined;
      return client.using(resource, { ...options, waitMs, autoExtend }, (holding) =>
        workUnder(client, around, holding),
      );
    }
    case "acquire": {
      const isExtended = chance.odds(0.2);
      const autoExtend = chooseAutoExtend(isExtended, ttlMs);
      const holding = await client.acquire(resource, { ...options, waitMs, autoExtend });
      await hold(client, around, holding, isExtended);
      return;
    }
    default: {
      const autoExtend = chooseAutoExtend(false, ttlMs);
      const holding = await client.tryAcquire(resource, { ...options, autoExtend });
      if (holding) await hold(client, around, holding, false);
    }
  }
}

/** Leaves the option out if the default has the same effect, so that the default is simulated, too. */
function chooseAutoExtend(isExtended: boolean, ttlMs: number | undefined): boolean | undefined {
  const isExtendedByDefault = ttlMs === undefined;
  return isExtended === isExtendedByDefault ? undefined : isExtended;
}

function pickResource(client: SimulatedClient, { resources }: Surroundings): string | string[] {
  const one = client.chance.pick(resources);
  if (resources.length === 1 || client.chance.odds(0.8)) return one;
  return client.chance.odds(0.5) ? [...resources] : resources.slice(0, 2).reverse();
}

/** Holds a lease for a while. Then releases it early or late, forgets it or sends it to another client. */
async function hold(
  client: SimulatedClient,
  around: Surroundings,
  holding: Holding,
  autoExtend: boolean,
): Promise<void> {
  await workUnder(client, around, holding).catch((error) => expected(client, error));
  switch (client.chance.weighted({ release: 12, late: 2, never: autoExtend ? 0 : 1, send: 2.5 })) {
    case "never":
      return;
    case "send":
      if (!holding.isHeld()) break;
      around.send(holding.handOver(), client);
      // The lease must not be released by leaving its scope now.
      if (client.chance.odds(0.5)) await holding.release();
      return;
    case "late":
      await client.sleep(holding.lease.remainingMs() + client.chance.uniform() * 10);
      break;
    default:
  }
  const released = holding.release();
  if (client.chance.odds(0.1)) await holding.release();
  await released;
}

async function workUnder(
  client: SimulatedClient,
  around: Surroundings,
  holding: Holding,
): Promise<void> {
  if (around.section) return around.section(holding, client);
  const { chance, settings } = client;
  for (let steps = Number(chance.weighted({ 1: 4, 2: 3, 4: 2 })); steps > 0; steps--) {
    await client.sleep(chance.uniform() ** 2 * settings.ttlMs * (chance.odds(0.1) ? 2 : 0.5));
    if (!holding.isHeld()) return around.checksServers ? goOnAfterLoss(client, holding) : undefined;
    if (chance.odds(0.4)) await extend(client, holding);
  }
}

/** Most work cannot be stopped, so it goes on without its lease. It may even try to extend that. */
async function goOnAfterLoss(client: SimulatedClient, holding: Holding): Promise<void> {
  const { chance, settings } = client;
  for (let steps = chance.whole(0, 3); steps > 0; steps--) {
    await client.sleep(chance.uniform() * settings.ttlMs * 1.5);
    // A true answer is a violation.
    holding.isHeld();
    if (chance.odds(0.2)) await holding.extend().catch((error) => expected(client, error));
  }
}

async function extend(client: SimulatedClient, holding: Holding): Promise<void> {
  const { chance, settings } = client;
  const { ttlMs } = settings;
  const extension = holding.extend(
    chance.pick([
      undefined,
      ttlMs,
      ttlMs * 2,
      Math.ceil(ttlMs / 2),
      { addMs: Math.ceil(ttlMs / 3) },
    ]),
  );
  // Sometimes nobody waits for the extension, and the release is sent while it is in flight.
  const waits = chance.odds(0.7);
  const outcome = extension.catch((error) => expected(client, error));
  if (waits) await outcome;
  if (chance.odds(0.1)) await holding.extend();
}
