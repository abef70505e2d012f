import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import {
  pollUntil,
  type RealServer,
  type ScriptProcess,
  spawnScript,
  startServers,
  type TcpProxy,
  tcpProxy,
} from "@redlatch/test-servers";
import { LINE_TTL_MS } from "../../../../packages/core/src/lua/scripts.generated.ts";
import { type Injected, inject, type Targets, wakeAll } from "./faults.ts";
import { onMessage } from "./lines.ts";
import type { Broken, ClientReport, Told } from "./messages.ts";
import { type OverlapDetector, startOverlapDetector } from "./overlap-detector.ts";
import { drawPlan, drawRestarts } from "./plan.ts";
import type { ChaosReport } from "./report.ts";

export interface ChaosWish {
  readonly seed: number;
  readonly seconds: number;
  /** Makes one of the clients break the rules, without any other fault. */
  readonly broken?: Broken;
  /** @defaultValue "faults" */
  readonly scenario?: keyof typeof SCENARIOS;
  /** Turns off the clients' pause after a restart. */
  readonly restartGuard?: false | undefined;
}

const CLIENTS = 4;
const TASKS = 2;
const TTL_MS = 1_500;
const NODE_TIMEOUT_MS = 200;
/** Each process compiles the sources first, which takes a while on a busy machine. */
const CLIENTS_START_WITHIN_MS = 60_000;
const CLIENTS_END_WITHIN_MS = 30_000;
const SECOND = 1_000;

const SCENARIOS = {
  faults: {
    serverCount: 5,
    // A killed server loses no data. Without a restart guard, a client that is cut off may not notice a loss in time.
    persistence: "aof-always",
    draw: drawPlan,
    stayLimitsMs: [5, 5, 50, TTL_MS / 2],
    waitsMs: [0, 200, 1_000, 3_000],
    leastLocksPerSecond: 1,
  },
  "lost-data": {
    serverCount: 1,
    persistence: "none",
    draw: drawRestarts,
    // Only a stay that outlasts a restart can meet a second holder.
    stayLimitsMs: [50, 2 * TTL_MS],
    // A waiting call may sleep until the forgotten lock would have expired.
    waitsMs: [0, 0, 0, 200],
    leastLocksPerSecond: 0.2,
  },
} as const;

const chooseScenario = ({ scenario = "faults" }: ChaosWish) => SCENARIOS[scenario];

/**
 * Client processes compete for a resource on real servers, while servers, processes and the network fail. Returns what
 * happened.
 */
export async function runChaos(wish: ChaosWish): Promise<ChaosReport> {
  const durationMs = wish.seconds * SECOND;
  const { serverCount, persistence, draw } = chooseScenario(wish);
  await using pool = await startServers(serverCount, { persistence });
  const { servers } = pool;
  const overlapDetector = await startOverlapDetector();
  const links = await Promise.all(
    Array.from({ length: CLIENTS }, () => Promise.all(servers.map((server) => tcpProxy(server)))),
  );
  const workers = links.map((proxies, client) =>
    startClient(wish, client, proxies, overlapDetector.port),
  );
  try {
    await Promise.race([
      pollUntil("every client is ready", () => overlapDetector.clients === CLIENTS, {
        timeoutMs: CLIENTS_START_WITHIN_MS,
      }),
      ...workers.map(({ ended }) => ended.then(failAtOnce)),
    ]);
    const clients = workers.map(({ child }) => child);
    const size = { servers: serverCount, clients: CLIENTS, durationMs, ttlMs: TTL_MS };
    const plan = wish.broken ? [] : draw(wish.seed, size);
    const [injected] = await Promise.all([
      inject(plan, { servers, links, clients }),
      sleep(durationMs),
    ]);
    await calm({ servers, links, clients });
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

interface ClientEnd {
  readonly report: ClientReport | undefined;
  readonly complaints: readonly string[];
}

interface CrewMember {
  readonly child: ScriptProcess;
  readonly ended: Promise<ClientEnd>;
}

function startClient(
  wish: ChaosWish,
  client: number,
  proxies: readonly TcpProxy[],
  detectorPort: number,
): CrewMember {
  const { seed, broken, restartGuard } = wish;
  const { stayLimitsMs, waitsMs } = chooseScenario(wish);
  const told: Told = {
    client,
    urls: proxies.map(({ url }) => url),
    detectorPort,
    tasks: TASKS,
    ttlMs: TTL_MS,
    nodeTimeoutMs: NODE_TIMEOUT_MS,
    stayLimitsMs,
    waitsMs,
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
  return { child, ended };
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
  const timeoutMs = Math.max(TTL_MS, LINE_TTL_MS) + SECOND;
  await pollUntil("no keys", async () => (await look()).length === 0, {
    timeoutMs,
    intervalMs: 50,
  }).catch(() => {});
  return look();
}

function createReport(
  wish: ChaosWish,
  { occupancy, won }: OverlapDetector,
  { counts, outages }: Injected,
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
    overlaps: occupancy.overlaps,
    wonInOutages,
    outages: outages.length,
    orphans,
    complaints: ends.flatMap(({ complaints }) => complaints),
  };
}
