import type { Engine } from "../acquire/engine.ts";
import { quoteNames, RedlockClosedError } from "../base/errors.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import type { LeaseState } from "../lease/lease-state.ts";
import { atMost } from "../runtime/clock.ts";

const DEFAULT_GRACE_MS = 5_000;

/**
 * Without a `graceMs`, `close` waits this long for work that keeps its lock. Kubernetes, systemd and Docker kill a
 * process sooner by default. The limit is for work that hangs, or that awaits `close` itself.
 */
const LONGEST_WAIT_MINUTES = 2;

/** After slow work has returned, its call gets this long to release the lock, or to store the result of `once`. */
const FINISH_MS = 5_000;

/** How often `close` looks whether the work that it waits for has lost its lock. */
const POLL_MS = 100;

/** The checked options of `close`. */
export interface CloseSettings {
  /** Undefined unless the caller has chosen one. */
  readonly graceMs: number | undefined;
  readonly waitForLeases: boolean;
  readonly drain: boolean;
}

/** Ends all waits, tells the holders, and waits for them and for the commands in progress. */
export async function closeEngine(
  engine: Engine,
  settings: Settings,
  options: CloseSettings,
): Promise<void> {
  const { nodeGroup, activeWaits, callbackCount } = engine;
  const { clock, platform, warnings } = nodeGroup;
  const { graceMs } = options;
  const endMs = clock.monotonicMs() + LONGEST_WAIT_MINUTES * 60_000;
  for (const wait of activeWaits.toArray()) wait.stop(new RedlockClosedError());
  const leases = [...engine.leases.toArray(), ...engine.lostLeases];

  await interruptHolders(engine, settings, options);
  const mayWaitLonger = graceMs === undefined && !platform.limitsWaitAtClose;
  if (mayWaitLonger && leases.some(protectsWork)) await waitForSlowWork(engine, leases, endMs);
  const locked = leases.filter(protectsWork);
  await endBackgroundWork(engine, settings);
  // Tests pass 0, and often leave work running.
  if (graceMs === 0 || callbackCount.size === 0) return;
  warnings.print(
    "abandoned work",
    `close() has stopped waiting, but ${describeAbandonedWork(leases, locked)}. End the process now, or another process can do the same work at the same time`,
  );
}

/** Aborts the holders' signals, and gives them `graceMs`: before that with `drain`, and otherwise afterwards. */
async function interruptHolders(
  { nodeGroup: { clock, nodes }, leases, leaseCount, runningWork }: Engine,
  settings: Settings,
  { graceMs = DEFAULT_GRACE_MS, waitForLeases, drain }: CloseSettings,
): Promise<void> {
  const finished = Promise.all([runningWork.wait(), waitForLeases && leaseCount.wait()]);
  if (drain) await atMost(clock, graceMs, finished);
  for (const { notice, resources } of leases.toArray())
    notice.interrupt(new RedlockClosedError(resources));
  await atMost(clock, drain ? roundTimeoutMs(nodes, settings) : graceMs, finished);
}

/** Waits for work that has outlasted the grace period, because it would otherwise go on without its lock. */
async function waitForSlowWork(
  engine: Engine,
  leases: readonly LeaseState[],
  endMs: number,
): Promise<void> {
  const { nodeGroup, runningWork, callbackCount } = engine;
  nodeGroup.warnings.print(
    "slow work",
    `work under ${quoteResources(leases.filter(protectsWork))} is still running, although its signal has aborted. close() waits as long as that work has its lock, up to ${LONGEST_WAIT_MINUTES} minutes in total. To wait less, pass graceMs to close(), and then end the process`,
  );
  for (const lease of leases) if (lease.isManual) lease.extender.close();
  await waitWhile(engine, () => leases.some(protectsWork), endMs);

  const isCallFinishing = (): boolean => runningWork.size > callbackCount.size;
  const finishMs = nodeGroup.clock.monotonicMs() + FINISH_MS;
  await waitWhile(engine, isCallFinishing, Math.min(finishMs, endMs));
}

/** Ends the extension of all leases and the other background work, and waits for the commands in progress. */
async function endBackgroundWork(
  { nodeGroup, leases, restartWatch }: Engine,
  settings: Settings,
): Promise<void> {
  const { clock, nodes, background, platform } = nodeGroup;
  const lostKeys = restartWatch?.lostKeys ?? [];
  restartWatch?.close();
  const ended = background.close();
  // This cancels their timers, because a closed Redlock starts no new ones.
  for (const lease of leases.toArray()) lease.schedule();
  if (platform.limitsWaitAtClose) await atMost(clock, 2 * roundTimeoutMs(nodes, settings), ended);
  else await ended;
  // In a Worker, the rounds have cancelled their commands, and this request must not touch those of another.
  if (platform.cancelsCommands) return;
  // These leases are left to expire, so no release ends their unanswered attempts, which would keep the process alive.
  for (const { lock } of leases.toArray()) lock.claim.writeOptions.abort();
  for (const { claim } of lostKeys) claim.writeOptions.abort();
}

/** @param locked - The leases whose work still had its lock when `close` stopped waiting. */
function describeAbandonedWork(
  leases: readonly LeaseState[],
  locked: readonly LeaseState[],
): string {
  const running = leases.filter(({ runsWork }) => runsWork);
  // A Redlock forgets a lost lease, because work that hangs would keep it in memory for ever.
  const work = running.length > 0 ? `work under ${quoteResources(running)}` : "a callback";
  return locked.some(({ runsWork }) => runsWork)
    ? `${work} is still running, and its lock is no longer extended`
    : `${work} is still running, and has lost its lock`;
}

/** Waits while `condition` holds, but at most until `endMs` by the monotonic clock, or until all calls have ended. */
async function waitWhile(
  { nodeGroup: { clock }, runningWork }: Engine,
  condition: () => boolean,
  endMs: number,
): Promise<void> {
  while (runningWork.size > 0 && condition() && clock.monotonicMs() < endMs)
    await atMost(clock, Math.min(POLL_MS, endMs - clock.monotonicMs()), runningWork.wait());
}

const protectsWork = (lease: LeaseState): boolean => lease.runsWork && lease.mayHaveKeys;

/** The permits of a semaphore share a name, which appears only once. */
const quoteResources = (leases: readonly LeaseState[]): string =>
  quoteNames([...new Set(leases.flatMap(({ resources }) => resources))]);
