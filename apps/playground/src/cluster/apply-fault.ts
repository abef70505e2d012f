import type { WorkerProcess } from "../workers/worker-process.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { CLOCK_JUMP_MS, type NodeFault, type WorkerFault } from "./fault.ts";

/** Whether a fault would change anything. A node that is down cannot hang, for example. */
export function isPossible({ state, clockAheadMs }: ClusterNode, fault: NodeFault): boolean {
  switch (fault) {
    case "kill":
      return state !== "down";
    case "hang":
    case "cut-off":
      return state === "up";
    case "recover":
      return state !== "up" || clockAheadMs > 0;
    default:
      return true;
  }
}

export function applyToNode(node: ClusterNode, fault: NodeFault): void {
  const { redis } = node;
  switch (fault) {
    case "kill":
      node.kill();
      break;
    case "hang":
      redis.hang();
      break;
    case "cut-off":
      node.cutOff();
      break;
    case "forget":
      node.kill();
      redis.restart({ persistence: "none" });
      node.reconnect();
      break;
    case "clock-ahead":
      node.clockAheadMs += CLOCK_JUMP_MS;
      break;
    case "recover":
      if (redis.state === "down") redis.restart({ persistence: "all" });
      node.resume();
      node.reconnect();
      node.clockAheadMs = 0;
  }
}

export function applyToWorker(process: WorkerProcess, fault: WorkerFault): void {
  if (fault === "pause") process.pause();
  else process.resume();
}
