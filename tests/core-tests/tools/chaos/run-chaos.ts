import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import {
  pollUntil,
  type RealServer,
  type ScriptProcess,
  spawnScript,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { LINE_TTL_MS } from "../../../../packages/core/src/lua/scripts.generated.ts";
import { isExcused, listReturnsMs, type Restart } from "./excuses.ts";
import { type Injected, inject, type Targets, wakeAll } from "./faults.ts";
import { onMessage } from "./lines.ts";
import {
  type Broken,
  type ClientReport,
  FURTHER_TTL_MS,
  type NewcomerRole,
  type Told,
} from "./messages.ts";
import { type OverlapDetector, startOverlapDetector } from "./overlap-detector.ts";
import { addCalmPeriods, drawPlan, drawRestarts } from "./plan.ts";
import type { ChaosReport } from "./report.ts";
import { injectRestarts, type Newcomer } from "./restarts.ts";

export interface ChaosWish {
  readonly seed: number;
  readonly seconds: number;
  /** Makes one of the clients break the rules, without any other fault. */
  readonly broken?: Broken;
  /** @defaultValue "faults" */
  readonly scenario?: keyof typeof SCENARIOS;
  /** Keeps the clients from pausing, and from putting their keys back, after a restart. */
  readonly restartGuard?: false | undefined;
  /** Has each client hold so many further locks that it extends them by heartbeats. New processes hold none. */
  readonly heartbeats?: boolean | undefined;
}

const CLIENTS = 4;
const TASKS = 2;
const TTL_MS = 1_500;
const NODE_TIMEOUT_MS = 200;
/** Each process compiles the sources first, which takes a while on a busy machine. */
const CLIENTS_START_WITHIN_MS = 60_000;
const CLIENTS_END_WITHIN_MS = 30_000;
const NEWCOMER_STAY_LIMITS_MS = [50, 500];
const SECOND = 1_000;

const SCENARIOS = {
  faults: {
    serverCount: 5,
    // A killed server loses no data. Without a restart guard, a client that is cut off may not notice a loss in time.
    persistence: "aof-always",
    stayLimitsMs: [5, 5, 50, TTL_MS / 2],
    waitsMs: [0, 200, 1_000, 3_000],
    unstoppableShare: 0,
    leastLocksPerSecond: 1,
  },
  "lost-data": {
    serverCount: 1,
    persistence: "none",
    // Only a stay that outlasts a restart can meet a second holder.
    stayLimitsMs: [50, 2 * TTL_MS],
    // A waiting call may sleep until the forgotten lock would have expired.
    waitsMs: [0, 0, 0, 200],
    unstoppableShare: 0.3,
    leastLocksPerSecond: 0.2,
  },
} as const;

const chooseScenario = ({ scenario = "faults" }: ChaosWish) => SCENARIOS[scenario];

/**
 * Client processes compete for a resource on real servers, while servers, processes and the network fail. Returns what
 * happened.
 */
export async function runChaos(wish: ChaosWish): Promise<ChaosReport> {
  const { serverCount, persistence } = chooseScenario(wish);
  await using pool = await startServers(serverCount, { persistence });
  const { servers } = pool;
  const overlapDetector = await startOverlapDetector();
  const links = await Promise.all(
    Array.from({ length: CLIENTS }, () => Promise.all(servers.map((server) => tcpProxy(server)))),
  );
  const workers: CrewMember[] = [];
  const addClient = (targets: readonly { url: string }[], newcomer?: NewcomerRole): CrewMember => {
    const urls = targets.map(({ url }) => url);
    const auditUrls = wish.heartbeats && !newcomer ? servers.map(({ url }) => url) : undefined;
    const worker = startClient(wish, workers.length, overlapDetector, {
      urls,
      auditUrls,
      newcomer,
    });
    workers.push(worker);
    return worker;
  };
  try {
    await Promise.all(links.map((proxies) => addClient(proxies).loaded));
    const listTargets = () => ({ servers, links, clients: workers.map(({ child }) => child) });
    const [injected] = await Promise.all([
      wish.scenario === "lost-data"
        ? loseData(wish, listTargets(), (role) => addClient(servers, role))
        : injectFaults(wish, listTargets()),
      sleep(wish.seconds * SECOND),
    ]);
    await calm(listTargets());
    overlapDetector.tellToStop();
    const ends = await Promise.all(workers.map(({ ended }) => ended));
    overlapDetector.occupancy.finish(Date.now());
    const orphans = await keysLeft(servers);
    return createReport(wish, overlapDetector, injected, ends, orphans);
  } finally {
    for (const { child } of workers) child.kill("SIGKILL");
    await Promise.all([overlapDetector.close(), ...links.flat().map((link) => link.stop())]);
  }
}

/** The faults that were applied. `restarts` has only those without data. */
type Applied = Injected & { readonly restarts: readonly Restart[] };

async function injectFaults(wish: ChaosWish, targets: Targets): Promise<Applied> {
  const durationMs = wish.seconds * SECOND;
  const size = { servers: targets.servers.length, clients: CLIENTS, durationMs, ttlMs: TTL_MS };
  const plan = wish.broken ? [] : drawPlan(wish.seed, size);
  return {
    ...(await inject(wish.heartbeats ? addCalmPeriods(plan) : plan, targets)),
    restarts: [],
  };
}

async function loseData(
  { seed, seconds }: ChaosWish,
  { servers, links }: Targets,
  spawnNewcomer: (role: NewcomerRole) => Newcomer,
): Promise<Applied> {
  const durationMs = seconds * SECOND;
  const plan = drawRestarts(seed, { durationMs, ttlMs: TTL_MS });
  const server = servers[0] as RealServer;
  const restarts = await injectRestarts(
    plan,
    server,
    links.flat(),
    spawnNewcomer,
    sleep(durationMs),
  );
  return { counts: { restart: restarts.length }, outages: [], restarts };
}

interface ClientEnd {
  readonly report: ClientReport | undefined;
  readonly complaints: readonly string[];
}

interface CrewMember extends Newcomer {
  readonly child: ScriptProcess;
  readonly ended: Promise<ClientEnd>;
}

function startClient(
  wish: ChaosWish,
  client: number,
  detector: OverlapDetector,
  { urls, auditUrls, newcomer }: Pick<Told, "urls" | "auditUrls" | "newcomer">,
): CrewMember {
  const { seed, broken, restartGuard } = wish;
  const { stayLimitsMs, waitsMs, unstoppableShare } = chooseScenario(wish);
  const told: Told = {
    client,
    urls,
    auditUrls,
    detectorPort: detector.port,
    tasks: newcomer ? 1 : TASKS,
    ttlMs: TTL_MS,
    nodeTimeoutMs: NODE_TIMEOUT_MS,
    stayLimitsMs: newcomer ? NEWCOMER_STAY_LIMITS_MS : stayLimitsMs,
    waitsMs,
    unstoppableShare,
    newcomer,
    seed: seed * CLIENTS + client,
    broken: client === 0 ? broken : undefined,
    restartGuard,
  };
  const child = spawnScript(new URL("client.ts", import.meta.url), [JSON.stringify(told)]);
  let report: ClientReport | undefined;
  let printed = "";
  onMessage<ClientReport>(child.stdout, (message) => {
    report = message;
  });
  child.stderr.on("data", (data) => {
    printed += data;
  });
  const ended = once(child, "close").then(([code, signal]): ClientEnd => {
    const complaints = [
      ...(printed === "" ? [] : [`client ${client} printed: ${printed.trim()}`]),
      ...(code === 0 ? [] : [`client ${client} ended with ${code ?? signal}`]),
      ...(report ? [] : [`client ${client} reported nothing`]),
    ];
    return { report, complaints };
  });
  const isReady = () => detector.isReady(client);
  const loaded = Promise.race([
    pollUntil(`client ${client} is ready`, isReady, { timeoutMs: CLIENTS_START_WITHIN_MS }),
    ended.then(failAtOnce),
  ]);
  const hasAsked = () => detector.asked.has(client);
  const untilAsked = () =>
    pollUntil(`client ${client} has asked`, hasAsked, {
      timeoutMs: CLIENTS_START_WITHIN_MS,
      intervalMs: 5,
    });
  return { child, ended, loaded, untilAsked, start: () => detector.tellToStart(client) };
}

function failAtOnce({ complaints }: ClientEnd): void {
  if (complaints.length > 0) throw new Error(complaints.join("\n"));
}

/** Ends all faults that are left. */
async function calm({ servers, links, clients }: Targets): Promise<void> {
  await wakeAll(clients);
  await Promise.all(links.flat().map((link) => link.heal()));
  for (const server of servers) await server.command("PING");
  // A client that does not end by itself is killed, and the report says so.
  const impatience = setTimeout(() => {
    for (const child of clients) child.kill("SIGKILL");
  }, CLIENTS_END_WITHIN_MS);
  impatience.unref();
}

/** Returns the keys that are left after the longest TTL. */
async function keysLeft(servers: readonly RealServer[]): Promise<string[]> {
  const look = async () => {
    const all = await Promise.all(
      servers.map(async (server) => {
        const keys = (await server.command("KEYS", "*")) as readonly string[];
        const ofLocks = keys.filter((key) => !key.startsWith("node-list:"));
        return ofLocks.map((key) => `${server.name}: ${key}`);
      }),
    );
    return all.flat();
  };
  const timeoutMs = Math.max(TTL_MS, FURTHER_TTL_MS, LINE_TTL_MS) + SECOND;
  await pollUntil("no keys", async () => (await look()).length === 0, {
    timeoutMs,
    intervalMs: 50,
  }).catch(() => {});
  return look();
}

function createReport(
  wish: ChaosWish,
  { occupancy, won, asked }: OverlapDetector,
  { counts, outages, restarts }: Applied,
  ends: readonly ClientEnd[],
  orphans: readonly string[],
): ChaosReport {
  // A round that began before the outage may have got its votes before it.
  const wonInOutages = won.filter(({ roundMs, acquiredMs }) =>
    outages.some(({ fromMs, toMs }) => roundMs > fromMs && acquiredMs < toMs),
  ).length;
  return {
    seed: wish.seed,
    seconds: wish.seconds,
    leastAcquisitions: Math.floor(wish.seconds * chooseScenario(wish).leastLocksPerSecond),
    faults: counts,
    clients: ends.flatMap(({ report }) => (report ? [report] : [])),
    entries: occupancy.entries,
    late: occupancy.late,
    unheld: occupancy.unheld,
    overlaps: occupancy.overlaps.filter((overlap) => !isExcused(overlap, restarts)),
    excused: occupancy.overlaps.filter((overlap) => isExcused(overlap, restarts)),
    unstoppable: occupancy.stays.filter(({ isUnstoppable }) => isUnstoppable).length,
    newcomers: ends.length - CLIENTS,
    outageNewcomers: asked.size,
    returnsMs: listReturnsMs(occupancy.stays, restarts),
    wonInOutages,
    outages: outages.length,
    orphans,
    complaints: ends.flatMap(({ complaints }) => complaints),
  };
}
