import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import {
  editText,
  type RealServer,
  type RestServer,
  restServer,
  startServers,
} from "@redlatch/test-servers";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { readSection } from "../procedures/manual.ts";
import { runBlock } from "./run-block.ts";

type Work = (signal: AbortSignal) => unknown;

const PAGE = "serverless/vercel-functions.md";
const SECRET = "a-long-random-string";
const KEY = "lock:cleanup";

let server: RealServer;
let database: RestServer;
let instances = 0;

beforeEach(async () => {
  const pool = await startServers(1);
  server = pool.servers[0]!;
  database = await restServer(server);
  vi.stubEnv("UPSTASH_REDIS_REST_URL", database.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", database.token);
  vi.stubEnv("CRON_SECRET", SECRET);
  return async () => {
    vi.unstubAllEnvs();
    await database.stop();
    await pool.stop();
  };
});

interface Route {
  GET(request: Request): Promise<Response>;
  test: { nowMs: number; work: Work; kept: Promise<unknown>[]; close(): Promise<void> };
}

/** Loads the printed route with this work, as a new instance of the function does. */
async function loadRoute(work: Work, edit = (code: string) => code): Promise<Route> {
  // The route reads the time from its own `Date`, so that the clocks of its leases stay real.
  const additions = `
    export const test = { nowMs: 0, work: undefined, kept: [], close: () => redlock?.close() };
    class Date extends globalThis.Date {
      static now = () => test.nowMs;
      constructor() { super(test.nowMs); }
    }`;
  const folder = new URL(`../../.cache/docs/cron-route-${++instances}`, import.meta.url);
  const route = await runBlock<Route>(
    `docs/${PAGE}`,
    "cron-route.ts",
    fileURLToPath(folder),
    (code) =>
      editText(
        edit(code),
        [/import .* "@vercel\/functions";/, "const waitUntil = (work) => test.kept.push(work);"],
        [/\/\/ Put your work here.*/, "return test.work(signal);"],
      ) + additions,
  );
  route.test.work = work;
  onTestFinished(async () => {
    database.heal();
    await route.test.close();
  });
  return route;
}

const startInstance = async (work: Work, edit?: (code: string) => string) =>
  createSender(await loadRoute(work, edit));

function createSender({ GET, test }: Route) {
  return async (
    time: string,
    headers: Record<string, string> = { authorization: `Bearer ${SECRET}` },
  ) => {
    test.nowMs = Date.parse(`2027-01-01T${time}Z`);
    const response = await GET(new Request("http://127.0.0.1/api/cleanup", { headers }));
    return `${response.status} ${await response.text()}`.trim();
  };
}

const withMaxDuration = (seconds: number) => (code: string) =>
  editText(code, [/maxDuration = \d+/, `maxDuration = ${seconds}`]);

it.each([
  { secret: SECRET, given: [null, "", "Bearer wrong", SECRET, `Bearer ${SECRET}x`] },
  { secret: undefined, given: [null, "Bearer undefined", "Bearer ", `Bearer ${SECRET}`] },
  { secret: "", given: [null, "", "Bearer", "Bearer "] },
])("with the secret $secret, the cron route refuses $given", async ({ secret, given }) => {
  vi.stubEnv("CRON_SECRET", secret);
  const work = vi.fn();
  const request = await startInstance(work);
  for (const authorization of given) {
    expect(await request("08:05:00", authorization === null ? {} : { authorization })).toBe("401");
  }
  expect(work).not.toHaveBeenCalled();
  expect(database.requests).toBe(0);
});

it.each([
  ["08:05:40", "08:06:10", "200 done", 2],
  ["08:05:25", "08:05:35", "200 duplicate", 1],
])(
  "after a request at %s, the cron route answers one at %s with %s",
  async (first, second, answer, runs) => {
    const work = vi.fn();
    expect(await (await startInstance(work))(first)).toBe("200 done");
    expect(await (await startInstance(work))(second)).toBe(answer);
    expect(work).toHaveBeenCalledTimes(runs);
    expect(await server.command("EXISTS", KEY)).toBe(0);
  },
);

it("the cron route does the work for one of three concurrent requests", async () => {
  const work = vi.fn();
  const [one, other] = [await startInstance(work), await startInstance(work)];
  const answers = await Promise.all([one("08:05:00"), one("08:05:00"), other("08:05:00")]);
  expect(answers.sort()).toEqual(["200 done", "200 duplicate", "200 duplicate"]);
  expect(work).toHaveBeenCalledOnce();
});

it("with the edit for the Hobby plan, the cron route runs once for two requests in one hour", async () => {
  const [, date] = /set `run` to `(.+?)`/.exec(readSection(PAGE, "A cron route"))!;
  const request = await startInstance(vi.fn(), (code) =>
    editText(code, [/const run = .*/, `const run = ${date};`]),
  );
  expect(await request("08:00:10")).toBe("200 done");
  expect(await request("08:59:50")).toBe("200 duplicate");
  // Only the clock of this process has moved, so the server must be asked how long the run stays taken.
  expect(await server.command("PTTL", "lock:scheduled:cleanup:2027-01-01")).toBeGreaterThan(
    55 * 60_000,
  );
});

it("the cron route logs a run that it skips for an earlier one, whose lock would expire soon after a crash", async () => {
  using warnings = vi.spyOn(console, "warn").mockReturnValue();
  const next = await startInstance(vi.fn());
  const request = await startInstance(async () => {
    expect(await next("08:06:00")).toBe("200 overlap");
    expect(await server.command("PTTL", KEY)).toBeLessThanOrEqual(30_000);
  });
  expect(await request("08:05:00")).toBe("200 done");
  expect(warnings).toHaveBeenCalledWith(expect.stringContaining("still running"));
});

it("the cron route throws the error of its work, does not repeat that run, and does the next one", async () => {
  const failure = new Error("the database is down");
  const request = await startInstance(vi.fn().mockRejectedValueOnce(failure));
  await expect(request("08:05:00")).rejects.toBe(failure);
  expect(await request("08:05:30")).toBe("200 duplicate");
  expect(await request("08:06:00")).toBe("200 done");
});

it("the cron route throws if its lock was lost, and leaves the next holder's lock alone", async () => {
  const request = await startInstance(() => server.command("SET", KEY, "next holder"));
  await expect(request("08:05:00")).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(await server.command("GET", KEY)).toBe("next holder");
});

it("the cron route stops work that hangs, and releases its lock before a shorter maxDuration", async () => {
  const hang: Work = (signal) => once(signal, "abort").then(() => signal.throwIfAborted());
  const request = await startInstance(hang, withMaxDuration(8));
  const startMs = performance.now();
  await expect(request("08:05:00")).rejects.toMatchObject({ name: "TimeoutError" });
  expect(performance.now() - startMs).toBeLessThan(8_000);
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

const loopUntilAborted: Work = async (signal) => {
  for (let step = 0; step < 600 && !signal.aborted; step++) await sleep(50);
};

it("the cron route throws if a loop stops at signal.aborted because its time is up", async () => {
  const request = await startInstance(loopUntilAborted, withMaxDuration(8));
  await expect(request("08:05:00")).rejects.toMatchObject({ code: "ABORTED" });
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it("the cron route throws after a lost lock, even if another route has created the Redlock", async () => {
  const shareRedlock = (code: string) =>
    editText(code, [/let redlock.*/, "let redlock = new Redlock([upstashNode(Redis.fromEnv())]);"]);
  const request = await startInstance(() => server.command("DEL", KEY), shareRedlock);
  await expect(request("08:05:00")).rejects.toMatchObject({ code: "LEASE_LOST" });
});

it("the cron route passes a failed release to waitUntil, which waits until the lock is free", async () => {
  const route = await loadRoute(() => database.answer(500, 1));
  expect(await createSender(route)("08:05:00")).toBe("200 done");
  await Promise.all(route.test.kept);
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it.each(["fails", "hangs"])(
  "the cron route names the outage before a shorter maxDuration if Redis %s",
  async (fault) => {
    const work = vi.fn();
    const request = await startInstance(work, withMaxDuration(16));
    if (fault === "fails") database.answer(500);
    else database.halfOpen();
    await expect(request("08:05:00")).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
    expect(work).not.toHaveBeenCalled();
  },
);

it("the cron route does its run after a short outage, and its background work ends within seconds", async () => {
  const route = await loadRoute(vi.fn());
  database.answer(500, 6);
  expect(await createSender(route)("08:05:00")).toBe("200 done");
  const startMs = performance.now();
  await Promise.all(route.test.kept);
  expect(performance.now() - startMs).toBeLessThan(15_000);
});
