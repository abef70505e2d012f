import * as core from "@redlatch/core";
import {
  Election,
  isRedlockError,
  once,
  ReadWriteLock,
  type Redlock,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import type { MemoryNode } from "@redlatch/testing";
import { Chance } from "@redlatch/testing/simulator";
import { findScriptKind } from "../../../../../packages/core/test/scripts.ts";
import { times } from "../../../tools/workloads/loads.ts";
import { World } from "../../../tools/workloads/world.ts";
import { notSent } from "../recording-node.ts";

/* Random calls of every kind arrive in several processes, while a majority of the servers fails and then returns. */

/** Longer than any outage, so that some calls are still waiting when the servers return. */
const PATIENT_MS = 120_000;

const WAITS_MS = [0, 0, 100, 400, 2_000, 2_000, 10_000, PATIENT_MS];

/** Each election has one candidate. With a single election, a long pause could end in time by chance. */
const ELECTIONS = 6;

const BEFORE_OUTAGE_MS = 2_000;
const AFTER_OUTAGE_MS = 15_000;

interface Request {
  readonly redlock: Redlock;
  readonly resources: string[];
  readonly waitMs: number;
  readonly chance: Chance;
  work(): Promise<void>;
}

interface Kind {
  /** The resources among which a call chooses, as its events name them. */
  readonly choices: readonly string[][];
  readonly isTry?: boolean;
  /** Resolves with false if the call has skipped its work. */
  call(request: Request): Promise<unknown>;
}

const LOCKS = [["a"], ["b"], ["a", "b"]];
const semaphore = (redlock: Redlock) => new Semaphore(redlock, "api", 3);
const document = (redlock: Redlock, chance: Chance) =>
  new ReadWriteLock(redlock, "document")[chance.pick(["read", "write"] as const)] as core.NamedLock;
const hasRun = ({ ran }: { ran: boolean }) => ran;

const KINDS: Record<string, Kind> = {
  using: {
    choices: LOCKS,
    call: ({ redlock, resources, waitMs, work }) => redlock.using(resources, { waitMs }, work),
  },
  tryUsing: {
    choices: LOCKS,
    isTry: true,
    call: ({ redlock, resources, work }) => redlock.tryUsing(resources, work).then(hasRun),
  },
  "semaphore.using": {
    choices: [["api"]],
    call: ({ redlock, waitMs, chance, work }) =>
      semaphore(redlock).using({ waitMs, weight: chance.whole(1, 3) }, work),
  },
  "semaphore.tryUsing": {
    choices: [["api"]],
    isTry: true,
    call: ({ redlock, work }) => semaphore(redlock).tryUsing(work).then(hasRun),
  },
  "readWriteLock.using": {
    choices: [["document"]],
    call: ({ redlock, waitMs, chance, work }) => document(redlock, chance).using({ waitMs }, work),
  },
  "readWriteLock.tryUsing": {
    choices: [["document"]],
    isTry: true,
    call: ({ redlock, chance, work }) => document(redlock, chance).tryUsing(work).then(hasRun),
  },
  once: {
    choices: [["once:page"]],
    call: ({ redlock, waitMs, work }) => once(redlock, "page", { keepMs: 50, waitMs }, work),
  },
  runScheduled: {
    choices: [["scheduled:job"]],
    isTry: true,
    call({ redlock, waitMs, chance, work }) {
      const run = `run-${chance.below(1e9)}`;
      return runScheduled(redlock, "job", run, { outageWaitMs: waitMs }, work).then(hasRun);
    },
  },
  tryAcquireOrExtendByOwner: {
    choices: [["seat"]],
    isTry: true,
    call: ({ redlock }) => tryAcquireOrExtendByOwner(redlock, "seat", { owner: "a", ttlMs: 5_000 }),
  },
};

export const KIND_NAMES = Object.keys(KINDS);

/** Each scheduled run has its own resource. The checks treat all runs of a job as one resource. */
const dropRun = (resource: string) => resource.replace(/:run-\d+$/, "");

const full = new WeakSet<MemoryNode>();

/** Each begins to fail, and returns the function that ends that. */
const FAULTS = {
  hang(server) {
    server.hang();
    return () => server.resume();
  },
  "are down"(server) {
    server.kill();
    return () => server.restart({ persistence: "all" });
  },
  "reject locks"(server) {
    full.add(server);
    return () => full.delete(server);
  },
} satisfies Record<string, (server: MemoryNode) => () => void>;

export type Fault = keyof typeof FAULTS;

export const FAULT_NAMES = Object.keys(FAULTS) as Fault[];

/** A call, or the campaign of a candidate. Times are in milliseconds since the start. */
export interface Call {
  readonly kind: string;
  readonly process: number;
  readonly resources: readonly string[];
  readonly isPatient: boolean;
  readonly startMs: number;
  work?: { readonly fromMs: number; untilMs: number };
  endMs?: number;
  outcome?: "done" | "skipped" | "RESOURCE_HELD" | "QUORUM_UNREACHABLE" | "RESULT_NOT_STORED";
}

/** An attempt for which a majority has failed. */
interface Finding {
  readonly process: number;
  readonly resources: readonly string[];
  readonly atMs: number;
}

export interface History {
  readonly outage: { readonly fromMs: number; readonly untilMs: number };
  readonly calls: Call[];
  readonly findings: Finding[];
}

export async function runTraffic(fault: Fault, seed: number): Promise<History> {
  const chance = new Chance(seed, fault);
  const serverCount = chance.pick([1, 3, 5]);
  const roundTripMs = chance.pick([1, 20]);
  const client = seed % 2 ? "pollers" : "subscribers";
  const world = new World(core, client, Array(serverCount).fill(roundTripMs), seed);
  const { clock, network } = world;
  const outage = {
    fromMs: BEFORE_OUTAGE_MS,
    untilMs: BEFORE_OUTAGE_MS + chance.between(12_000, 30_000),
  };
  const history: History = { outage, calls: [], findings: [] };
  const quorum = Math.floor(serverCount / 2) + 1;
  for (const server of network.servers) rejectCommandsInFaults(server);

  const processes = times(chance.whole(2, 3), (process) => {
    const redlock = world.start();
    redlock.on("attempt", ({ resources, votes }) => {
      const failed = votes.filter(({ outcome }) => outcome === "failed");
      if (failed.length >= quorum)
        history.findings.push({ process, resources: resources.map(dropRun), atMs: clock.now });
    });
    return redlock;
  });

  async function record(
    facts: Omit<Call, "startMs">,
    makeCall: (work: () => Promise<void>) => Promise<unknown>,
  ): Promise<void> {
    const call: Call = { ...facts, startMs: clock.now };
    history.calls.push(call);
    const work = async () => {
      call.work = { fromMs: clock.now, untilMs: Infinity };
      await world.sleep(chance.between(5, 40));
      call.work.untilMs = clock.now;
    };
    try {
      call.outcome = (await makeCall(work)) === false ? "skipped" : "done";
    } catch (error) {
      if (!isRedlockError(error)) throw error;
      call.outcome = error.code as Call["outcome"] & string;
    }
    call.endMs = clock.now;
  }

  async function arrive(atMs: number): Promise<void> {
    const [kind, { choices, isTry, call }] = chance.pick(Object.entries(KINDS));
    const [process, resources] = [chance.below(processes.length), chance.pick(choices)];
    const [redlock, waitMs] = [processes[process]!, chance.pick(WAITS_MS)];
    await world.sleep(atMs);
    const isPatient = !isTry && waitMs === PATIENT_MS;
    await record({ kind, process, resources, isPatient }, (work) =>
      call({ redlock, resources, waitMs, chance, work }),
    );
  }

  async function campaign(index: number): Promise<void> {
    const process = index % processes.length;
    const name = `leader:${index}`;
    await world.sleep(chance.between(outage.fromMs, outage.untilMs));
    await record({ kind: "election", process, resources: [name], isPatient: true }, (work) =>
      new Election(processes[process]!, name).run(work, { once: true }),
    );
  }

  async function fail(server: MemoryNode): Promise<void> {
    await world.sleep(outage.fromMs);
    const recover = FAULTS[fault](server);
    await world.sleep(outage.untilMs - outage.fromMs);
    recover();
  }

  const trafficMs = outage.untilMs + AFTER_OUTAGE_MS;
  const callCount = Math.round(trafficMs / chance.pick([50, 150]));
  await world.run(
    Promise.all([
      ...network.servers.slice(0, chance.whole(quorum, serverCount)).map(fail),
      ...times(callCount, () => arrive(chance.between(0, trafficMs))),
      ...times(ELECTIONS, campaign),
    ]),
  );
  return history;
}

function rejectCommandsInFaults(server: MemoryNode): void {
  const send = server.send.bind(server);
  server.send = (command) => {
    // The adapters know that a refused connection has carried no command.
    if (server.state === "down") return Promise.reject(notSent());
    if (full.has(server) && findScriptKind(command) === "acquire")
      return Promise.reject(new Error("OOM command not allowed when used memory > 'maxmemory'."));
    return send(command);
  };
}
