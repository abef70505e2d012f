import type { NodeInspection, RestartGuard } from "@redlatch/core";
import { markerKey, parseMarker, replyText } from "@redlatch/core/internal";
import { formatDuration } from "../arguments/duration.ts";
import { formatRestartGuard } from "../connection/lock-settings.ts";
import { hasPendingQuarantine, onlyLook } from "../connection/only-look.ts";
import { reasonText } from "../errors/reason.ts";
import { error, type Problem, warning } from "./finding.ts";
import { advice, createRedlock } from "./permissions.ts";
import type { Server } from "./server.ts";

/** Finds what a lock with the given restart guard would meet, or else a guard that is stored. Writes nothing. */
export async function checkRestartGuard(server: Server): Promise<Problem | undefined> {
  const { restartGuard } = server.settings;
  if (!restartGuard) return findStoredGuard(server);
  return describeState(server, await inspect(server, restartGuard, { onlyLooks: true }));
}

/** The same check, which also stores the guard on a server whose pause is due. That begins the pause. */
export async function beginGuardPause(server: Server): Promise<Problem | undefined> {
  const { restartGuard } = server.settings;
  if (!restartGuard) return findStoredGuard(server);
  const before = await inspect(server, restartGuard, { onlyLooks: true });
  if (!hasPendingQuarantine(before)) return describeState(server, before);
  const after = await inspect(server, restartGuard, { onlyLooks: false });
  const problem = describeState(server, after);
  if (after.state !== "quarantined") return problem;
  return warning(
    `${problem?.message}. doctor has begun this pause by storing the guard ${formatRestartGuard(restartGuard)} in the key ${nameMarker(server)}, so the server refuses clients with another guard`,
  );
}

async function inspect(
  server: Server,
  restartGuard: RestartGuard,
  { onlyLooks }: { readonly onlyLooks: boolean },
): Promise<NodeInspection> {
  const options = { restartGuard, ttlMs: restartGuard.maxTtlMs, fencing: true };
  const redlock = createRedlock(server, options);
  if (onlyLooks) onlyLook(redlock);
  try {
    return (await redlock.inspect(server.resource)).nodes[0] as NodeInspection;
  } finally {
    await redlock.close();
  }
}

function describeState(server: Server, node: NodeInspection): Problem | undefined {
  if (node.state === "failed") {
    const reason = reasonText(node.cause);
    return error(`grants no locks: ${reason}${advice(server, reason, "restartGuard")}`);
  }
  if (node.state !== "quarantined") return undefined;
  const left = formatDuration(node.quarantinedMs);
  const reason = "it may have forgotten earlier ones";
  if (!hasPendingQuarantine(node)) return warning(`grants no locks for another ${left}: ${reason}`);
  return warning(
    `grants no locks until ${left} after the next attempt to lock: ${reason}. To begin this pause now, run doctor --only restart-guard with exactly your application's guard`,
  );
}

/** A server enforces its guard only for the clients that ask for it. */
async function findStoredGuard(server: Server): Promise<Problem | undefined> {
  const marker = await server.read(markerKey(server.settings));
  const stored = marker === null ? undefined : parseMarker(replyText(marker));
  if (!stored) return undefined;
  const guard = formatRestartGuard(stored);
  return warning(
    `stores the restart guard ${guard}, but doctor was given none. A client without the guard can become a second holder, so give it to all clients, and set REDLATCH_RESTART_GUARD=${guard}. If no client uses the guard any more, delete the key ${nameMarker(server)}`,
  );
}

const nameMarker = ({ node, settings }: Server): string =>
  `"${node.keyPrefix ?? ""}${markerKey(settings)}"`;
