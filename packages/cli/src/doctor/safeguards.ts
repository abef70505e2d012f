import { isForbidden } from "@redlatch/core/internal";
import { reasonText } from "../errors/reason.ts";
import { type Problem, warning } from "./finding.ts";
import { type Info, mayEvict, type Server, type ServerReading } from "./server.ts";

/** The fields of INFO from which the adapters learn of a restart or failover, and of a full memory. */
const RUN_FIELDS = ["run_id", "uptime_in_seconds"];
const MEMORY_FIELDS = ["maxmemory_policy", "maxmemory", "used_memory"];
/** In a Cluster, a new master has another address. Only these fields say which master it has replaced. */
const SUCCESSOR_FIELDS = ["master_replid", "master_replid2"];
const GUARD_FIELDS = ["master_replid"];

const PAUSE = "the pause after a restart or failover";
const FAILOVER_PAUSE = "the pause after a failover";
const EVICTION_CHECK = "the check for a nearly full server";

/**
 * Finds servers on which locks go on without the default pause, or without the check for a nearly full server. It reads
 * each server with the same script as the adapters. After a temporary error, such as LOADING or BUSY, its result is
 * unknown.
 */
export async function checkSafeguards(server: Server): Promise<Problem | undefined> {
  if (server.isOverHttp) return warning(`is reached over HTTP, ${describeTotalLoss(server)}`);
  const reading = await server.reading();
  if (reading.refusal)
    return warning(
      `refuses the script that checks it (${reasonText(reading.refusal)}), ${describeTotalLoss(server)}`,
    );
  if (reading.fields.size === 0) return warning(await describeRefusedInfo(server));
  const restartGap = findRestartGap(server, reading);
  // An unknown result does not fail --strict, so it must not hide a gap that is known.
  const evictionGap = await findEvictionGap(server, reading).catch((error) => {
    if (!restartGap) throw error;
  });
  const gaps = [restartGap, evictionGap].filter((gap) => gap !== undefined);
  return gaps.length > 0 ? warning(gaps.join(". It also ")) : undefined;
}

/** Whether a process that notices a restart of this server pauses its new locks. */
export async function hasRestartPause(server: Server): Promise<boolean> {
  if (server.settings.restartGuard !== undefined) return false;
  return (await readLikeAdapter(server))?.run !== undefined;
}

/** The same for a failover. */
export async function hasFailoverPause(server: Server): Promise<boolean> {
  if (!(await hasRestartPause(server))) return false;
  return findRestartGap(server, await server.reading()) === undefined;
}

/** What is at risk now, as a level of the core's `lua/include/eviction.lua`. Undefined if locks go on unchecked. */
export const readEvictionRisk = async (server: Server): Promise<number | undefined> =>
  (await readLikeAdapter(server))?.eviction?.risk;

/** Only adapters with their own connection read a server. */
const readLikeAdapter = async (server: Server): Promise<ServerReading | undefined> =>
  server.isOverHttp ? undefined : server.reading().catch(() => undefined);

async function describeRefusedInfo(server: Server): Promise<string> {
  const effect = server.settings.restartGuard
    ? "which the restart guard needs"
    : describeTotalLoss(server);
  const isAcl = await server.info().then(() => false, isForbidden);
  return `refuses INFO in scripts, ${effect}${isAcl ? ". The ACL user needs +info" : ""}`;
}

/** Says why the protection that the settings ask for misses a restart or failover, if it does. */
function findRestartGap(server: Server, { run, fields }: ServerReading): string | undefined {
  const { restartGuard } = server.settings;
  if (restartGuard === false) return undefined;
  if (restartGuard)
    return describeMissing(fields, GUARD_FIELDS, "so it grants no locks with the restart guard");
  if (!run) {
    const loss = describeLoss(PAUSE);
    return (
      describeMissing(fields, RUN_FIELDS, loss) ??
      `has an invalid uptime_in_seconds or run_id in INFO, ${loss}`
    );
  }
  if (!server.isShard) return undefined;
  return describeMissing(fields, SUCCESSOR_FIELDS, describeLoss(FAILOVER_PAUSE));
}

/** A reading does not say whether the server never evicts or only hides its memory, so this also reads INFO. */
async function findEvictionGap(
  server: Server,
  { eviction }: ServerReading,
): Promise<string | undefined> {
  const info = await server.info();
  const loss = describeLoss(EVICTION_CHECK);
  const missing = describeMissing(info, MEMORY_FIELDS, loss);
  if (missing) return missing;
  return mayEvict(info) && !eviction ? `hides its memory from scripts, ${loss}` : undefined;
}

function describeMissing(
  info: Info,
  fields: readonly string[],
  effect: string,
): string | undefined {
  const missing = fields.filter((field) => !info.has(field));
  return missing.length > 0 ? `leaves ${missing.join(", ")} out of INFO, ${effect}` : undefined;
}

const describeTotalLoss = ({ settings }: Server): string =>
  settings.restartGuard === undefined
    ? describeLoss(PAUSE, EVICTION_CHECK)
    : describeLoss(EVICTION_CHECK);

const describeLoss = (...safeguards: readonly string[]): string =>
  `so locks go on without ${safeguards.join(", and without ")}`;
