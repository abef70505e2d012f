import { isForbidden } from "@redlatch/core/internal";
import { type Problem, warning } from "./finding.ts";
import type { Info, Server } from "./server.ts";

/** The fields of INFO from which the adapters learn of a restart or failover, and of a full memory. */
const RUN_FIELDS = ["run_id", "uptime_in_seconds"];
const MEMORY_FIELDS = ["maxmemory_policy", "maxmemory", "used_memory"];

const PAUSE = "the pause after a restart or failover";
const EVICTION_CHECK = "the check for a nearly full server";

/** Finds servers on which locks go on without the default pause, or without the check for a nearly full server. */
export async function checkSafeguards(server: Server): Promise<Problem | undefined> {
  const { restartGuard } = server.settings;
  const all = restartGuard === undefined ? [PAUSE, EVICTION_CHECK] : [EVICTION_CHECK];
  if (server.isOverHttp) return warning(`is reached over HTTP, ${describeLoss(all)}`);
  const reading = await server.reading();
  if (reading.size === 0) {
    const effect = restartGuard ? "which the restart guard needs" : describeLoss(all);
    const isAcl = await server.info().then(() => false, isForbidden);
    return warning(
      `refuses INFO in scripts, ${effect}${isAcl ? ". The ACL user needs +info" : ""}`,
    );
  }
  const runFields = restartGuard === undefined ? findMissing(reading, RUN_FIELDS) : [];
  // The reading does not say whether the server never evicts, or only lacks the fields.
  const memoryFields = findMissing(await server.info(), MEMORY_FIELDS);
  const fields = [...runFields, ...memoryFields];
  if (fields.length === 0) return undefined;
  const lost = [
    ...(runFields.length > 0 ? [PAUSE] : []),
    ...(memoryFields.length > 0 ? [EVICTION_CHECK] : []),
  ];
  return warning(`leaves ${fields.join(", ")} out of INFO, ${describeLoss(lost)}`);
}

/** Whether a process that notices a restart or failover of this server pauses its new locks. */
export async function hasDefaultPause(server: Server): Promise<boolean> {
  if (server.settings.restartGuard !== undefined) return false;
  const reading = await readLikeAdapter(server);
  return RUN_FIELDS.every((field) => reading?.has(field));
}

/** What is at risk now, as a level of the core's `lua/include/eviction.lua`. Undefined if locks go on unchecked. */
export async function readEvictionRisk(server: Server): Promise<number | undefined> {
  const risk = (await readLikeAdapter(server))?.get("eviction_risk");
  return risk === undefined ? undefined : Number(risk);
}

/** Only adapters with their own connection read a server, and they go on if it refuses. */
const readLikeAdapter = async (server: Server): Promise<Info | undefined> =>
  server.isOverHttp ? undefined : server.reading().catch(() => undefined);

const findMissing = (info: Info, fields: readonly string[]): readonly string[] =>
  fields.filter((field) => !info.has(field));

const describeLoss = (safeguards: readonly string[]): string =>
  `so locks go on without ${safeguards.join(", and without ")}`;
