import { pollUntil, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterEach, beforeEach, expect, it } from "vitest";
import { type Call, Endpoint } from "./endpoint.ts";
import { Replica, runToEnd } from "./replica.ts";

/** Long enough for another replica to take over a tick on a busy machine. */
const PERIOD_MS = 5_000;
const SCHEDULE = "*/5 * * * * *";

let pool: ServerPool;
let endpoint: Endpoint;
let replicas: Replica[] = [];

beforeEach(async () => {
  [pool, endpoint] = await Promise.all([startServers(3), Endpoint.start()]);
});

afterEach(async () => {
  await Promise.all(replicas.map((replica) => replica.end("SIGKILL")));
  replicas = [];
  await endpoint[Symbol.asyncDispose]();
  await pool.stop();
});

/** @param skewsMs - How far each replica's clock is ahead, in milliseconds. */
async function startReplicas(
  names: readonly string[],
  lockTtlMs: number,
  { mode = "ticks", skewsMs = [] as number[], nodeOptions = "" } = {},
): Promise<void> {
  const settings = {
    REDIS_URLS: pool.servers.map(({ url }) => url).join(","),
    JOB_URL: endpoint.url,
    SCHEDULE,
    MODE: mode,
    LOCK_TTL_MS: String(lockTtlMs),
    NODE_OPTIONS: nodeOptions,
  };
  replicas = names.map((name, index) => new Replica(name, settings, skewsMs[index]));
  await Promise.all(replicas.map((replica) => replica.said("waiting")));
}

const called = (what: string, wanted: (call: Call) => boolean): Promise<Call> =>
  pollUntil(what, () => endpoint.calls.find(wanted), { timeoutMs: 3 * PERIOD_MS });

const findRunner = ({ replica }: Call): Replica => replicas.find(({ name }) => name === replica)!;

const lockKey = ({ tick }: Call): string => `lock:cron:job/${tick}`;

const listLocks = async () =>
  (await Promise.all(pool.servers.map((server) => server.command("KEYS", "lock:*")))).flat();

/** How many servers keep the lock of a tick for more than `ms`. A majority of three is enough. */
async function countKept(call: Call, ms: number): Promise<number> {
  const left = pool.servers.map((server) => server.command("PTTL", lockKey(call)));
  return (await Promise.all(left)).filter((leftMs) => Number(leftMs) > ms).length;
}

/** The ticks that were called for: from the first to the last, none may be missing. */
function ticks(): number[] {
  return [...endpoint.byTick().keys()].map((tick) => Date.parse(tick));
}

it("a job on three replicas runs once per tick, even if a Redis server and the replica that runs it die", async () => {
  await startReplicas(["one", "two", "three"], 2_000);
  // A tick that came before all of them were there proves less.
  endpoint.calls.length = 0;
  const first = await called("a first tick", ({ state }) => state === "finished");

  await pool.servers[1]!.kill();
  endpoint.hold(1);
  const held = await called("the next tick is under way", ({ tick }) => tick > first.tick);
  const killed = findRunner(held);
  const others = replicas.filter((replica) => replica !== killed);
  expect(await killed.end("SIGKILL")).toBe(null);
  await called(
    "the tick is taken over",
    ({ tick, state, replica }) =>
      tick === held.tick && state === "finished" && replica !== held.replica,
  );
  await called("one more tick", ({ tick, state }) => tick > held.tick && state === "finished");

  expect(await Promise.all(others.map((replica) => replica.end("SIGTERM")))).toEqual([0, 0]);
  const all = ticks();
  expect(all).toEqual(all.map((_, index) => all[0]! + index * PERIOD_MS));
  for (const [tick, states] of endpoint.byTick()) {
    expect([tick, ...states]).toEqual([
      tick,
      ...(tick === held.tick ? ["broken"] : []),
      "finished",
    ]);
  }
});

it("a job on three replicas moves to another one at once when its replica is told to end", async () => {
  await startReplicas(["one", "two", "three"], 30_000);
  // A tick that came before all of them were there would not be taken over.
  endpoint.calls.length = 0;
  const first = await called("a first tick", ({ state }) => state === "finished");
  endpoint.hold(1);
  const held = await called("the next tick is under way", ({ tick }) => tick > first.tick);
  expect(await countKept(held, 10_000)).toBeGreaterThanOrEqual(2);
  expect(await findRunner(held).end("SIGTERM")).toBe(0);
  // Its lock would have lasted for 30 s, and others run a tick only until the next one is due.
  await called(
    "the tick is taken over",
    ({ tick, state, replica }) =>
      tick === held.tick && state === "finished" && replica !== held.replica,
  );
  expect(held.state).toBe("broken");
  await Promise.all(replicas.map((replica) => replica.end("SIGTERM")));
  // The mark of a finished tick, which lasts longer than any lock.
  expect(await countKept(held, 60_000)).toBeGreaterThanOrEqual(2);
});

it("a job with a leader stays on one replica, and moves to the next one when that replica is told to end", async () => {
  await startReplicas(["one", "two", "three"], 30_000, { mode: "leader" });
  const first = await called("a first tick", ({ state }) => state === "finished");
  const second = await called("the next tick", ({ tick }) => tick > first.tick);
  expect(second.replica).toBe(first.replica);
  expect(await findRunner(first).end("SIGTERM")).toBe(0);
  const later = await called("a tick of another one", ({ replica }) => replica !== first.replica);
  expect(later.tick > second.tick).toBe(true);
  await Promise.all(replicas.map((replica) => replica.end("SIGTERM")));
  for (const [, states] of endpoint.byTick()) expect(states).toHaveLength(1);
});

it.each([
  ["ticks", "SIGINT", "SIGINT"],
  ["ticks", "SIGINT", "SIGTERM"],
  ["leader", "SIGTERM", "SIGTERM"],
] as const)(
  "in the mode %s, a replica that gets %s and then %s stops once and releases its lock",
  async (mode, first, second) => {
    // The replica sends itself the second signal, so that it always arrives during the shutdown.
    const preload = `process.once("${first}", () => process.nextTick(() => process.kill(process.pid, "${second}")));`;
    const nodeOptions = `--import=data:text/javascript,${encodeURIComponent(preload)}`;
    endpoint.hold(1);
    await startReplicas(["one"], 60_000, { mode, nodeOptions });
    const replica = findRunner(await called("a tick is under way", () => true));
    expect(await listLocks()).not.toEqual([]);
    expect(await replica.end(first)).toBe(0);
    expect(replica.countEvents("stopping")).toBe(1);
    expect(await listLocks()).toEqual([]);
  },
);

it("a leader releases its lock if Ctrl-C also stops the program that reads its log", async () => {
  endpoint.hold(1);
  const warn = 'process.on("SIGINT", () => process.stderr.write("a warning"))';
  const nodeOptions = `--import=data:text/javascript,${encodeURIComponent(warn)}`;
  await startReplicas(["one"], 60_000, { mode: "leader", nodeOptions });
  const replica = findRunner(await called("a tick is under way", () => true));
  await replica.closeLog();
  expect(await replica.end("SIGINT")).toBe(0);
  expect(await listLocks()).toEqual([]);
});

it("no tick runs twice, even if the replicas' clocks differ by more than a run takes", async () => {
  await startReplicas(["ahead", "right", "behind"], 10_000, { skewsMs: [1_200, 0, -1_200] });
  const first = await called("a first tick", ({ state }) => state === "finished");
  await called("a later one", ({ tick, state }) => tick > first.tick && state === "finished");
  await Promise.all(replicas.slice(1).map((replica) => replica.said("ran elsewhere")));
  await Promise.all(replicas.map((replica) => replica.end("SIGTERM")));
  const finished = [...endpoint.byTick()].flatMap(([tick, states]) =>
    states.flatMap((state) => (state === "finished" ? tick : [])),
  );
  expect(finished).toEqual([...new Set(finished)]);
});

it("a replica with a wrong environment says what is wrong, and ends", async () => {
  const { code, stderr } = await runToEnd({ REDIS_URLS: "", SCHEDULE: "every day" });
  expect(code).toBe(1);
  expect(stderr).toContain("REDIS_URLS is missing: redis://host:port of each Redis");
  expect(stderr).toContain("SCHEDULE: CronPattern: invalid configuration format ('every day')");
  expect(stderr).not.toContain("    at ");
});
