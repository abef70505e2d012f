import type { Cluster } from "../cluster/cluster.ts";
import { NODE_FAULTS, type NodeFault, WORKER_FAULTS, type WorkerFault } from "../cluster/fault.ts";

/** What the user can do to a node, numbered from 1, or to a worker. */
export type Action =
  | { readonly node: number; readonly fault: NodeFault }
  | { readonly worker: string; readonly fault: WorkerFault };

/** Something that the user has done, and when, in milliseconds of the cluster's time. */
export type Intervention = Action & { readonly atMs: number };

/** Reads a list such as `1200.kill.2_3400.pause.A`. Leaves out what it does not understand. */
export function parseInterventions(text: string): readonly Intervention[] {
  return text.split("_").flatMap((part): Intervention[] => {
    const [time, fault, target = ""] = part.split(".");
    const atMs = Number(time);
    if (!time || !Number.isInteger(atMs) || atMs < 0) return [];
    const nodeFault = NODE_FAULTS.find((known) => known === fault);
    if (nodeFault && /^[1-9]$/.test(target))
      return [{ atMs, node: Number(target), fault: nodeFault }];
    const workerFault = WORKER_FAULTS.find((known) => known === fault);
    return workerFault && /^[A-Z]$/.test(target)
      ? [{ atMs, worker: target, fault: workerFault }]
      : [];
  });
}

export const printInterventions = (interventions: readonly Intervention[]): string =>
  interventions
    .map((done) => `${done.atMs}.${done.fault}.${"node" in done ? done.node : done.worker}`)
    .join("_");

/** Whether the cluster has the node or worker. An address can name any. */
export const hasTarget = ({ nodes, workers }: Cluster, action: Action): boolean =>
  "node" in action
    ? action.node <= nodes.length
    : workers.some(({ name }) => name === action.worker);

export function applyAction(cluster: Cluster, action: Action): void {
  if ("node" in action) cluster.breakNode(action.node, action.fault);
  else cluster.breakWorker(action.worker, action.fault);
}
