import type { Connection } from "../connection/connect.ts";
import { inTime } from "../connection/in-time.ts";
import { reasonText } from "../errors/reason.ts";
import { checkClock } from "./clock.ts";
import { checkLatency, checkMaster, checkReachable } from "./contact.ts";
import { onEachShard } from "./each-shard.ts";
import { checkFailover } from "./failover.ts";
import type { Check, Finding } from "./finding.ts";
import { compareNodeLists } from "./node-list.ts";
import { checkFencing, checkLocks, checkWakeUps } from "./permissions.ts";
import { beginGuardPause, checkRestartGuard } from "./restart-guard.ts";
import { checkSafeguards } from "./safeguards.ts";
import { findSameServers } from "./same-server.ts";
import { type Server, serversOf } from "./server.ts";
import { checkEviction, checkPersistence, checkVersion } from "./settings.ts";

const CHECKS: Readonly<Record<string, Check>> = {
  latency: checkLatency,
  locks: checkLocks,
  fencing: checkFencing,
  "wake-ups": checkWakeUps,
  "restart-guard": checkRestartGuard,
  safeguards: onEachShard(checkSafeguards),
  eviction: onEachShard(checkEviction),
  persistence: onEachShard(checkPersistence),
  failover: onEachShard(checkFailover),
  version: onEachShard(checkVersion),
  clock: onEachShard(checkClock),
};

/** The checks that can be chosen. Others are always done, because these need them. */
export const CHECK_NAMES: readonly string[] = ["same-server", "node-list", ...Object.keys(CHECKS)];

/** Enough for one answer to each command of a check. */
const TIME_LIMIT_MS = 15_000;

/** Examines all servers. Servers that do not answer, and replicas, are not examined further. */
export async function examine(
  connection: Connection,
  chosen: readonly string[],
  { beginsPause }: { readonly beginsPause: boolean },
): Promise<readonly Finding[]> {
  const servers = serversOf(connection);
  const first = await Promise.all(servers.map(examineFirst));
  const usable = servers.filter((_, index) =>
    first[index]?.every(({ level }) => level !== "error"),
  );
  const same = chosen.includes("same-server") ? await findSameServers(usable) : [];
  const lists = chosen.includes("node-list") ? await compareNodeLists(servers) : [];
  const names = new Set(usable.map(({ node }) => node.name));
  const checks = beginsPause ? { ...CHECKS, "restart-guard": beginGuardPause } : CHECKS;
  const further = Object.entries(checks).filter(([name]) => chosen.includes(name));
  const rest = await Promise.all(usable.map((server) => examineFurther(server, further)));
  return [...first, same, lists.filter(({ node }) => names.has(node)), ...rest].flat();
}

async function examineFirst(server: Server): Promise<readonly Finding[]> {
  const problem = await checkReachable(server);
  const reachable: Finding = {
    check: "reachable",
    node: server.node.name,
    level: "ok",
    ...problem,
  };
  if (reachable.level === "error") return [reachable];
  return [reachable, await run("replica", onEachShard(checkMaster), server)];
}

async function examineFurther(
  server: Server,
  checks: readonly (readonly [name: string, check: Check])[],
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  // One after the other, so that they do not disturb the measurement of the latency.
  for (const [name, check] of checks) findings.push(await run(name, check, server));
  if (server.settings.restartGuard) return findings;
  // An `ok` would suggest that a guard protects the server.
  return findings.filter(({ check, level }) => check !== "restart-guard" || level !== "ok");
}

async function run(check: string, examine: Check, server: Server): Promise<Finding> {
  const node = server.node.name;
  try {
    const problem = await inTime(examine(server), TIME_LIMIT_MS, server.node);
    return { check, node, ...(problem ?? { level: "ok" }) };
  } catch (cause) {
    return { check, node, level: "unknown", message: reasonText(cause as Error) };
  }
}
