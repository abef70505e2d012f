import * as core from "@redlatch/core";
import { type MemoryNode, memoryNode, virtualClock } from "@redlatch/testing";
import { Chance } from "@redlatch/testing/simulator";
import { type Build, type Call, checkResults, type Result, type Run } from "./once-history.ts";
import { simulateOnOneNode } from "./once-on-one-node.ts";

const OPTIONS = {
  ttlMs: 200,
  waitMs: 400,
  nodeTimeoutMs: 30,
  retryDelayMs: 10,
  onNodeListMismatch: "ignore",
} as const;
const CLIENTS = 4;
const TURNS = 3;
const CRASHED = new Error("crashed");
const KEEP = { keepMs: 3_600_000 };

/** Simulates `once` and `forget`. One seed in four has a single node, and the others have three or five. */
export function simulateOnce({
  seed,
  ...build
}: Partial<Build> & { readonly seed: number }): Promise<Result> {
  const simulate = seed % 4 === 0 ? simulateOnOneNode : simulateOnSeveralNodes;
  return simulate({ ...core, ...build }, seed);
}

/**
 * Lets processes call `once` and `forget` for one key. Each is cut off from a minority, may have a wrong clock, and may
 * crash at any command. Commands are lost, late and repeated. Work may throw or outlast its lease. A process has up to
 * three tasks, which share their rounds, and may abort or have no time to wait.
 */
async function simulateOnSeveralNodes(
  { Redlock, once, forget }: Build,
  seed: number,
): Promise<Result> {
  const [clock, chance] = [virtualClock(), new Chance(seed)];
  const sleep = (ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve));
  const servers = Array.from({ length: chance.pick([3, 3, 5]) }, (_, at) =>
    memoryNode({ name: `n${at}`, clock, declaredKeysOnly: true }),
  );
  const calls: Call[] = [];
  const runs: Run[] = [];
  const faults: string[] = [];
  /** The process of each call of `once` that has not ended. */
  const waiting = new Map<Call, core.Redlock>();
  // A `forget` excuses a second value, so some seeds have none.
  const forgetOdds = chance.pick([0, 0.1, 0.3]);
  let isHealthy = false;
  let events = 0;
  let tokens = 0;
  const random = { uniform: () => chance.uniform(), token: () => `t${++tokens}` };

  function startProcess(): core.Redlock {
    const unreachable = chance.odds(0.7) && chance.pick(servers);
    let commandsLeft = chance.odds(0.3) ? chance.whole(2, 12) : Infinity;
    // Another process can forget a value while a distant one waits for it.
    const replyMs = chance.odds(0.3) ? 25 : 5;
    const deliver = (server: MemoryNode, command: core.Command): Promise<unknown> =>
      sleep(chance.between(1, chance.odds(0.1) ? 400 : 5)).then(() => server.send(command));
    const connect = (server: MemoryNode): core.RedisNode => ({
      name: server.name,
      async send(command) {
        if (commandsLeft-- <= 0) throw CRASHED;
        events++;
        if (server === unreachable || chance.odds(0.05)) {
          faults.push(`${clock.now.toFixed(1)} ms: a command to ${server.name} is lost`);
          throw new Error("lost");
        }
        if (chance.odds(0.05)) deliver(server, command).catch(() => {});
        return deliver(server, command).finally(() => sleep(chance.between(1, replyMs)));
      },
    });
    const skewMs = chance.odds(0.3) ? chance.between(-20_000, 20_000) : 0;
    const ownClock = {
      monotonicMs: () => clock.monotonicMs(),
      wallMs: () => clock.wallMs() + skewMs,
      // The calls of a crashed process fail. Its work in the background, such as repeated releases, ends.
      after: (ms: number, callback: () => void, isBackground?: boolean) =>
        isBackground && commandsLeft <= 0 ? () => {} : clock.after(ms, callback, isBackground),
    };
    return new Redlock(servers.map(connect), {
      ...OPTIONS,
      autoExtend: chance.odds(0.5),
      clock: ownClock,
      random,
    });
  }

  async function work(): Promise<number> {
    const startMs = clock.now;
    await sleep(chance.between(1, chance.odds(0.3) ? 500 : 20));
    if (!isHealthy && chance.odds(0.1)) throw new Error("failed");
    return runs.push({ startMs, endMs: clock.now, ...KEEP }) - 1;
  }

  function begin(forgets?: Call["forgets"]): Call {
    const call = { startMs: clock.now, endMs: Infinity, forgets };
    calls.push(call);
    return call;
  }

  async function callOnce(redlock: core.Redlock, options: core.UsingOptions = {}): Promise<void> {
    const call = begin();
    waiting.set(call, redlock);
    try {
      call.value = (await once(redlock, "a", { ...KEEP, ...options }, work)).value;
      call.endMs = clock.now;
    } finally {
      waiting.delete(call);
    }
  }

  async function callForget(redlock: core.Redlock): Promise<void> {
    const seen = calls.flatMap(({ value }) => value ?? []).slice(-3);
    const value = seen.length > 0 && chance.odds(0.7) ? chance.pick(seen) : undefined;
    const call = begin(value ?? "any");
    await forget(redlock, "a", value === undefined ? {} : { value });
    call.endMs = clock.now;
    // The rounds of these processes were sent before `forget` ended, so a new call must not accept them.
    await Promise.allSettled([...new Set(waiting.values())].map((other) => callOnce(other)));
  }

  async function runTask(redlock: core.Redlock): Promise<void> {
    await sleep(chance.odds(0.5) ? 0 : chance.between(0, 40));
    if (chance.odds(forgetOdds)) {
      await Promise.allSettled(
        Array.from({ length: chance.whole(1, 3) }, () => callForget(redlock)),
      );
      return;
    }
    const request = new AbortController();
    if (chance.odds(0.1)) clock.after(chance.between(0, 50), () => request.abort());
    const waitMs = chance.odds(0.3) ? chance.pick([0, 20]) : OPTIONS.waitMs;
    return callOnce(redlock, { waitMs, signal: request.signal });
  }

  const clients = Array.from({ length: CLIENTS }, async () => {
    for (let turn = 0; turn < TURNS; turn++) {
      await sleep(chance.between(0, 100));
      const redlock = startProcess();
      await Promise.allSettled(Array.from({ length: chance.whole(1, 3) }, () => runTask(redlock)));
    }
  });
  await clock.runUntil(Promise.all(clients), 60_000);
  isHealthy = true;
  // Rejects if a healthy process gets no value after the faults.
  await clock.runUntil(callOnce(new Redlock(servers, { clock, random })), 60_000);
  return {
    acquisitions: runs.length,
    calls,
    events,
    faults,
    violations: checkResults(calls, runs),
  };
}
