import type { Settings } from "../base/settings.ts";
import { Heartbeats } from "../lease/heartbeats.ts";
import type { LeaseHost, LeaseState } from "../lease/lease-state.ts";
import { RestartWatch } from "../lease/restart-watch.ts";
import { Lines } from "../line/lines.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { NodeListCheck } from "../nodes/node-list.ts";
import { LocalQueue } from "../queue/local-queue.ts";
import { Outages } from "../queue/outages.ts";
import type { TurnHost } from "../queue/turn.ts";
import { FencingTokenSource } from "../quorum/fencing-token.ts";
import type { Round } from "../quorum/round.ts";
import { LinkedList } from "../runtime/linked-list.ts";
import { SharedTimer } from "../runtime/shared-timer.ts";
import { WaitGroup } from "../runtime/wait-group.ts";
import type { ActiveWaits } from "../waiting/cancellable-wait.ts";
import { StartDelays } from "../waiting/start-delays.ts";
import { Subscriptions } from "../waiting/subscriptions.ts";

/** The state that all calls of one Redlock share. */
export interface Engine extends LeaseHost, TurnHost {
  readonly lines: Lines;
  readonly nodeList: NodeListCheck;
  readonly fencingTokens: FencingTokenSource;
  readonly activeWaits: ActiveWaits;
  readonly startDelays: StartDelays;
  /**
   * Wakes sleeping calls in batches when a pause ends, also after a block. Thousands of concurrent attempts would block
   * the process again.
   */
  readonly pauseTimer: SharedTimer;
  /** Wakes all calls that are due in one tick, so that their commands share their writes. */
  readonly pollTimer: SharedTimer;
  /** Calls of `using`, from their wait to their release. */
  readonly runningWork: WaitGroup;
  /** The ID of the latest run of each scheduled job, by its name. */
  readonly latestRuns: Map<string, string>;
  /** The undo of each `restore` that has just failed, by the token of its handle. */
  readonly restoreUndos: Map<string, Round>;
  /** Only for `getFeatureState`. Undefined until it is needed, so that a plain lock in a Worker does not pay for it. */
  featureStates: Map<string, object> | undefined;
}

export function createEngine(nodeGroup: NodeGroup, settings: Settings): Engine {
  const timer = new SharedTimer(nodeGroup.clock, { runsAllAfterBlock: true });
  const leases = new LinkedList<LeaseState>();
  const leaseCount = new WaitGroup();
  return isolateCalls({
    nodeGroup,
    nodeList: new NodeListCheck(nodeGroup),
    fencingTokens: new FencingTokenSource(),
    activeWaits: new LinkedList(),
    startDelays: new StartDelays(nodeGroup.clock),
    timer,
    pauseTimer: new SharedTimer(nodeGroup.clock, { keepsProcessAlive: true }),
    pollTimer: new SharedTimer(nodeGroup.clock, { keepsProcessAlive: true, batchSize: Infinity }),
    leases,
    lostLeases: new Set(),
    leaseCount,
    callbackCount: new WaitGroup(),
    heartbeats: new Heartbeats(nodeGroup, timer, leaseCount),
    restartWatch: RestartWatch.ifNeeded(nodeGroup, settings, leases, timer),
    runningWork: new WaitGroup(),
    latestRuns: new Map(),
  });
}

/** The state for calls that depend on no other call, like those of another process. */
export const isolateCalls = (
  shared: Omit<
    Engine,
    "queue" | "outages" | "lines" | "subscriptions" | "restoreUndos" | "featureStates"
  >,
): Engine => ({
  ...shared,
  queue: new LocalQueue(),
  outages: new Outages(shared.nodeGroup.clock),
  lines: new Lines(shared.nodeGroup),
  subscriptions: new Subscriptions(shared.nodeGroup),
  restoreUndos: new Map(),
  featureStates: undefined,
});
