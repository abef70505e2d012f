// A client process of a chaos run. Its tasks compete for the resource until the overlap detector tells them to stop.
import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type Lease, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { Chance } from "../../../../packages/testing/src/simulator/random.ts";
import type { ClientReport, Told } from "./messages.ts";
import { connectOverlapDetector } from "./overlap-detector-connection.ts";
import { Stalls } from "./stalls.ts";

const told = JSON.parse(process.argv[2] as string) as Told;
const { ttlMs, nodeTimeoutMs } = told;
/** How long before its deadline a client leaves the resource. */
const MARGIN_MS = 50;
/** How long a lease lasts, counted from the beginning of its round (driftFactor 0.01). */
const VALIDITY_MS = ttlMs - Math.ceil(ttlMs * 0.01) - 2;
const RESOURCES = [["ledger"], ["ledger"], ["stock"], ["ledger", "stock"]];

const chance = new Chance(told.seed);
const stalls = new Stalls();
const connections = told.urls.map((url) => new Redis(url));
await Promise.all(connections.map((client) => client.ping()));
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
// A process can only notice the restart of a server that it has known before.
await redlock.using(`ready-${told.client}`, { waitMs: 30_000, onLost: "return" }, () => {});
// By connecting, the client reports that it is ready.
const detector = await connectOverlapDetector(told.detectorPort);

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

async function visit(lease: Lease, resources: readonly string[]): Promise<void> {
  let lostMs: number | undefined;
  const onLost = () => {
    lostMs = Date.now();
  };
  lease.signal.addEventListener("abort", onLost, { once: true });
  const untilMs = performance.now() + chance.whole(1, chance.pick(told.stayLimitsMs));
  const { token, deadline } = lease;
  const entry = await detector.enter({
    token,
    resources,
    deadlineMs: deadline,
    held: lease.isHeld(),
  });
  while (performance.now() < untilMs && lease.remainingMs() > MARGIN_MS) await sleep(5);
  lease.signal.removeEventListener("abort", onLost);
  await detector.leave(entry, { deadlineMs: lease.deadline, held: lease.isHeld(), lostMs });
}

async function useLease(lease: Lease, resources: readonly string[]): Promise<void> {
  for (let visits = chance.whole(1, 3); visits > 0; visits--) {
    if (chance.uniform() < 0.15) await sleep(chance.whole(0, ttlMs / 2));
    if (lease.isHeld() && lease.remainingMs() <= MARGIN_MS) return;
    // Called right before entering, so that a paused process notices the loss of its lease.
    lease.assertHeld();
    await visit(lease, resources);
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
  detector.acquired({ roundMs: lease.deadline - VALIDITY_MS, acquiredMs: Date.now() });
  total.acquisitions++;
  total.longestWaitMs = Math.max(total.longestWaitMs, waitedMs);
  try {
    await useLease(lease, resources);
  } finally {
    // Now and then a lease is not released, so that its keys have to expire.
    if (autoExtend || chance.uniform() > 0.03) {
      const [outcome] = await timed(nodeTimeoutMs, () => lease.release());
      count(releases, outcome);
    }
  }
}

/** Enters without a lock. */
async function trespass(): Promise<void> {
  const token = `trespasser-${told.client}-${chance.uniform()}`;
  const deadlineMs = Date.now() + ttlMs;
  const entry = await detector.enter({ token, resources: ["ledger"], deadlineMs, held: true });
  await sleep(20);
  await detector.leave(entry, { deadlineMs, held: true });
}

/** Stays four times as long as its lease lasts, like a program that ignores the deadline. */
async function overstay(): Promise<void> {
  const { token } = await redlock.acquire("ledger", { waitMs: 3_000, autoExtend: false });
  const deadlineMs = Date.now() + 4 * ttlMs;
  const visit = { token, resources: ["ledger"], deadlineMs, held: true };
  const entry = await detector.enter(visit);
  while (Date.now() < deadlineMs && !detector.stopping) await sleep(20);
  await detector.leave(entry, { deadlineMs, held: true });
}

const turn = { "no-lease": trespass, overstays: overstay }[told.broken as string] ?? waitForTurn;

async function work(): Promise<void> {
  while (!detector.stopping) {
    await turn().catch((error) => {
      if (isRedlockError(error)) count(refused, error.code);
      else unexpected.push(String(error?.stack ?? error));
    });
    await sleep(chance.whole(0, 30));
  }
}

await Promise.all(Array.from({ length: told.tasks }, work));
await redlock.close();
for (const connection of connections) connection.disconnect();
detector.end();
stalls.stop();
const report: ClientReport = { ...total, refused, releases, unexpected };
console.log(JSON.stringify(report));
