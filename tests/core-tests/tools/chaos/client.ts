// A client process of a chaos run. Its tasks compete for the resource until the overlap detector tells them to stop.
import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type Lease, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { Chance } from "../../../../packages/testing/src/simulator/random.ts";
import { FurtherLocks } from "./further-locks.ts";
import { type ClientReport, RESOURCES, type Told } from "./messages.ts";
import {
  connectOverlapDetector,
  type OverlapDetectorConnection,
} from "./overlap-detector-connection.ts";
import { Stalls } from "./stalls.ts";

const told = JSON.parse(process.argv[2] as string) as Told;
const { ttlMs, nodeTimeoutMs, newcomer } = told;
/** How long before its deadline a client leaves the resource. */
const MARGIN_MS = 50;
/** How long a lease lasts, counted from the beginning of its round (driftFactor 0.01). */
const VALIDITY_MS = ttlMs - Math.ceil(ttlMs * 0.01) - 2;
/** Work that ignores its signal lasts longer than the pause after a restart, and sometimes until the next restart. */
const UNSTOPPABLE_MS = [3_000, 7_000] as const;

const chance = new Chance(told.seed);
const stalls = new Stalls();
const earlyDetector = newcomer
  ? await connectOverlapDetector(told.detectorPort, told.client)
  : undefined;
await earlyDetector?.started;
const startedMs = Date.now();
const connections = told.urls.map((url) => new Redis(url));
const startedInOutage = newcomer?.startsInOutage;
if (!startedInOutage) await Promise.all(connections.map((client) => client.ping()));
const nodes = connections.map((client, index) =>
  ioredisNode(client, { name: `node-${index + 1}` }),
);
const redlock = new Redlock(nodes, {
  ttlMs,
  nodeTimeoutMs,
  retryDelayMs: 30,
  restartGuard: told.restartGuard,
  owner: `client-${told.client}`,
});
// The run makes nodes fail on purpose. Without a listener the core would warn of them on the console, where any output
// counts as a failure.
redlock.on("nodeFailed", () => {});
const furtherLocks = told.auditUrls && new FurtherLocks(redlock, nodes, told, told.auditUrls);
const detector = earlyDetector ?? (await meetServers());

async function meetServers(): Promise<OverlapDetectorConnection> {
  // A process can only notice the restart of a server that it has known before.
  await redlock.using(`ready-${told.client}`, { waitMs: 30_000, onLost: "return" }, () => {});
  await furtherLocks?.acquireAll();
  return connectOverlapDetector(told.detectorPort, told.client);
}

const refused: Record<string, number> = {};
const releases: Record<string, number> = {};
const unexpected: string[] = [];
const total = { acquisitions: 0, longestWaitMs: 0, overrunMs: 0 };
const count = (counts: Record<string, number>, name: string) => {
  counts[name] = (counts[name] ?? 0) + 1;
};

/** Checks that a call ends within its documented timeout, and returns how long it took. */
async function timed<Value>(boundMs: number, call: () => Promise<Value>): Promise<[Value, number]> {
  const startMs = performance.now();
  const stalledMs = stalls.stalledMs();
  try {
    const value = await call();
    return [value, performance.now() - startMs];
  } finally {
    const tookMs = performance.now() - startMs - (stalls.stalledMs() - stalledMs);
    total.overrunMs = Math.max(total.overrunMs, tookMs - boundMs);
  }
}

/** Counts a new lease, and returns when its round began. */
function noteLease(lease: Lease, waitedMs: number): number {
  const roundMs = lease.deadline - VALIDITY_MS;
  detector.acquired({ roundMs, acquiredMs: Date.now() });
  total.acquisitions++;
  total.longestWaitMs = Math.max(total.longestWaitMs, waitedMs);
  return roundMs;
}

function enter(lease: Lease, askedMs: number, { isUnstoppable = false } = {}): Promise<number> {
  const { token, resources, deadline: deadlineMs } = lease;
  const held = lease.isHeld();
  const times = { startedMs, startedInOutage, askedMs, deadlineMs };
  return detector.enter({ token, resources, held, isUnstoppable, ...times });
}

async function visit(lease: Lease, askedMs: number): Promise<void> {
  let lostMs: number | undefined;
  const onLost = () => {
    lostMs = Date.now();
  };
  lease.signal.addEventListener("abort", onLost, { once: true });
  const untilMs = performance.now() + chance.whole(1, chance.pick(told.stayLimitsMs));
  const entry = await enter(lease, askedMs);
  while (performance.now() < untilMs && lease.remainingMs() > MARGIN_MS) await sleep(5);
  lease.signal.removeEventListener("abort", onLost);
  await detector.leave(entry, { deadlineMs: lease.deadline, held: lease.isHeld(), lostMs });
}

async function useLease(lease: Lease, askedMs: number): Promise<void> {
  for (let visits = chance.whole(1, 3); visits > 0; visits--) {
    if (chance.uniform() < 0.15) await sleep(chance.whole(0, ttlMs / 2));
    if (lease.isHeld() && lease.remainingMs() <= MARGIN_MS) return;
    // Called right before entering, so that a paused process notices the loss of its lease.
    lease.assertHeld();
    await visit(lease, askedMs);
  }
}

async function waitForTurn(): Promise<void> {
  const resources = chance.pick(RESOURCES);
  const waitMs = chance.pick(told.waitsMs);
  const autoExtend = chance.uniform() < 0.3;
  const [lease, waitedMs] = await timed(waitMs + nodeTimeoutMs, () =>
    // Faults make leases lost, which `useLease` checks. A warning would count as a failure.
    redlock.acquire(resources, { waitMs, autoExtend, onLost: "return" }),
  );
  const askedMs = noteLease(lease, waitedMs);
  try {
    await useLease(lease, askedMs);
  } finally {
    // Now and then a lease is not released, so that its keys have to expire.
    if (autoExtend || chance.uniform() > 0.03) {
      const [outcome] = await timed(nodeTimeoutMs, () => lease.release());
      count(releases, outcome);
    }
  }
}

/** Runs work under `using`. */
async function runWork(work: (lease: Lease, askedMs: number) => Promise<void>): Promise<void> {
  const waitMs = chance.pick(told.waitsMs);
  const startMs = performance.now();
  await redlock.using(chance.pick(RESOURCES), { waitMs, autoExtend: true }, (lease) =>
    work(lease, noteLease(lease, performance.now() - startMs)),
  );
}

/** Stays whatever happens to its lease, like a query or an upload that no signal can stop. */
async function ignoreSignal(lease: Lease, askedMs: number): Promise<void> {
  const untilMs = performance.now() + chance.whole(...UNSTOPPABLE_MS);
  const entry = await enter(lease, askedMs, { isUnstoppable: true });
  while (performance.now() < untilMs && !detector.stopping) await sleep(5);
  await detector.leave(entry, { deadlineMs: lease.deadline, held: lease.isHeld() });
}

function enterUnchecked(token: string, deadlineMs: number): Promise<number> {
  const times = { startedMs, askedMs: Date.now(), deadlineMs };
  return detector.enter({ token, resources: ["ledger"], held: true, ...times });
}

/** Enters without a lock. */
async function trespass(): Promise<void> {
  const token = `trespasser-${told.client}-${chance.uniform()}`;
  const deadlineMs = Date.now() + ttlMs;
  const entry = await enterUnchecked(token, deadlineMs);
  await sleep(20);
  await detector.leave(entry, { deadlineMs, held: true });
}

/** Stays four times as long as its lease lasts, like a program that ignores the deadline. */
async function overstay(): Promise<void> {
  const { token } = await redlock.acquire("ledger", { waitMs: 3_000, autoExtend: false });
  const deadlineMs = Date.now() + 4 * ttlMs;
  const entry = await enterUnchecked(token, deadlineMs);
  while (Date.now() < deadlineMs && !detector.stopping) await sleep(20);
  await detector.leave(entry, { deadlineMs, held: true });
}

function turn(): Promise<void> {
  if (told.broken === "no-lease") return trespass();
  if (told.broken === "overstays") return overstay();
  if (newcomer) return runWork(visit);
  return chance.uniform() < told.unstoppableShare ? runWork(ignoreSignal) : waitForTurn();
}

async function takeTurn(): Promise<void> {
  await turn().catch((error) => {
    if (isRedlockError(error)) count(refused, error.code);
    else unexpected.push(String(error?.stack ?? error));
  });
  await sleep(chance.whole(0, 30));
}

async function work(): Promise<void> {
  if (startedInOutage) {
    await takeTurn();
    detector.asked();
  }
  const untilMs = performance.now() + (newcomer?.callsMs ?? Infinity);
  while (!detector.stopping && performance.now() < untilMs) await takeTurn();
}

const [further] = await Promise.all([
  furtherLocks?.hold(() => detector.stopping),
  Promise.all(Array.from({ length: told.tasks }, work)),
]);
await redlock.close();
for (const connection of connections) connection.disconnect();
detector.end();
stalls.stop();
const report: ClientReport = { ...total, refused, releases, unexpected, further };
console.log(JSON.stringify(report));
