import type { Mutation } from "../mutation.ts";

const ONE_GUARDED_NODE = {
  nodes: 1,
  options: { ttlMs: 200, fencing: false, restartGuard: { maxTtlMs: 400 } },
};

/** Rules that exclude nodes which may have forgotten locks. */
export const RESTART_GUARD: readonly Mutation[] = [
  {
    // A marker is valid only on the server for which it was written, because another one may have lost keys.
    name: "the server's id in the restart guard's marker",
    conditions: ONE_GUARDED_NODE,
    violates: ["exclusion"],
    where: "lua/include/restart-guard.lua",
    anchor: "marker.expected = setup .. marker.serverId",
    replacement: "marker.expected = setup",
  },
  {
    // A node abstains until all leases that it may have granted have expired.
    name: "the length of the restart guard's quarantine",
    conditions: ONE_GUARDED_NODE,
    violates: ["exclusion"],
    where: "guardArgs",
    anchor: ": maxTtlMs;",
    replacement: ": maxTtlMs / 20;",
  },
  {
    // If the marker is missing, the node abstains, because it may have forgotten locks.
    name: "the restart guard without a marker",
    // Holders that put their keys back can keep the second one out.
    conditions: { traits: { checksServers: false } },
    violates: ["exclusion"],
    where: "lua/include/restart-guard.lua",
    anchor: "stored:sub(#prefix + 1) or -1",
    replacement: "stored:sub(#prefix + 1) or stored == '' and math.huge or -1",
  },
];
