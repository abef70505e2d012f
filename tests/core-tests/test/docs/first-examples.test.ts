import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { type LeaseHandle, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { editText, type RealServer, restServer, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { disconnectClientsAfterAll } from "./disconnect-clients.ts";
import { runBlock } from "./run-block.ts";

disconnectClientsAfterAll();

const POLLING = { timeout: 30_000 };
const FAILURE = new Error("the database is down");
const fail = () => Promise.reject(FAILURE);

let server: RealServer;

beforeEach(async () => {
  const pool = await startServers(1);
  server = pool.servers[0]!;
  return async () => {
    vi.unstubAllEnvs();
    await pool.stop();
  };
});

/** One process, as far as Redis can tell. */
function connect(): Redlock {
  const client = new Redis(server.url).on("error", () => {});
  return new Redlock([ioredisNode(client)], { nodeTimeoutMs: 2_000 });
}

const { getForecast } = await runBlock<{
  getForecast(redlock: Redlock, city: string, load: () => Promise<string>): Promise<string>;
}>("docs/guides/once.md", "forecast.ts");

it("the forecast is loaded once for two processes, and a failure is not stored", async () => {
  await expect(getForecast(connect(), "oslo", fail)).rejects.toBe(FAILURE);
  const load = vi.fn(async () => "rain");
  const both = [getForecast(connect(), "oslo", load), getForecast(connect(), "oslo", load)];
  expect(await Promise.all(both)).toEqual(["rain", "rain"]);
  expect(load).toHaveBeenCalledOnce();
  expect(await getForecast(connect(), "rome", async () => "sun")).toBe("sun");
});

it("a forecast whose lock was lost does not replace a newer one", async () => {
  const overtaken = getForecast(connect(), "oslo", async () => {
    await server.command("DEL", 'lock:once:forecast:"oslo"');
    await getForecast(connect(), "oslo", async () => "sun");
    return "rain";
  });
  await expect(overtaken).rejects.toMatchObject({ code: "RESULT_NOT_STORED" });
  expect(await getForecast(connect(), "oslo", fail)).toBe("sun");
});

it("no second load of the forecast starts beside a slow one", async () => {
  const deployment = new Deployment(1);
  const load = vi.fn(() => deployment.sleep(100_000).then(() => "rain"));
  const ask = () => getForecast(deployment.redlock(), "oslo", load);
  await deployment.run(Promise.all([ask(), deployment.sleep(95_000).then(ask)]));
  expect(load).toHaveBeenCalledOnce();
});

const { runSweeper } = await runBlock<{
  runSweeper(redlock: Redlock, sweep: () => Promise<void>, shutdown: AbortSignal): Promise<void>;
}>("docs/guides/leader-election.md", "sweeper.ts", undefined, (code) =>
  editText(code, ["5_000", "100"]),
);

function startSweeper(work: () => Promise<void>) {
  const shutdown = new AbortController();
  const sweep = vi.fn(work);
  const running = runSweeper(connect(), sweep, shutdown.signal);
  const stop = () => {
    shutdown.abort();
    return running;
  };
  return { sweep, stop };
}

it("one sweeper goes on after a failure, and another takes over at its shutdown", async () => {
  using errors = vi.spyOn(console, "error").mockReturnValue();
  const leader = startSweeper(fail);
  await expect.poll(() => leader.sweep, POLLING).toHaveBeenCalled();
  const standby = startSweeper(async () => {});
  await expect.poll(() => errors.mock.calls.slice(0, 2), POLLING).toEqual([[FAILURE], [FAILURE]]);
  expect(standby.sweep).not.toHaveBeenCalled();
  await leader.stop();
  await expect.poll(() => standby.sweep, POLLING).toHaveBeenCalled();
  await standby.stop();
});

it("a sweeper logs nothing at a clean shutdown", async () => {
  using warn = vi.spyOn(console, "warn").mockReturnValue();
  using error = vi.spyOn(console, "error").mockReturnValue();
  const { sweep, stop } = startSweeper(async () => {});
  await expect.poll(() => sweep, POLLING).toHaveBeenCalled();
  await stop();
  expect([...warn.mock.calls, ...error.mock.calls]).toEqual([]);
});

it("a sweeper that has lost its lock says so, and is elected again", async () => {
  using warn = vi.spyOn(console, "warn").mockReturnValue();
  const { sweep, stop } = startSweeper(async () => {});
  await expect.poll(() => sweep, POLLING).toHaveBeenCalled();
  await server.command("FLUSHALL");
  await expect
    .poll(() => warn, POLLING)
    .toHaveBeenCalledWith(expect.stringContaining("no longer leading"));
  sweep.mockClear();
  await expect.poll(() => sweep, POLLING).toHaveBeenCalled();
  await expect.poll(() => server.command("KEYS", "lock:*sweeper"), POLLING).toHaveLength(1);
  await stop();
});

it("a sweeper whose event loop was blocked past its deadline does not sweep once more", async () => {
  const folder = fileURLToPath(new URL("../../.cache/docs/blocked-sweeper", import.meta.url));
  const guide = await runBlock<{ runSweeper: typeof runSweeper }>(
    "docs/guides/leader-election.md",
    "sweeper.ts",
    folder,
    // The sleep ends before the first renewal is due, so its timer is the first to fire.
    (code) => editText(code, ["5_000", "20"], ['"sweeper")', '"sweeper", { leaseMs: 3_000 })']),
  );
  const events: string[] = [];
  using _warn = vi.spyOn(console, "warn").mockImplementation((message) => events.push(message));
  const block = () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2_100);
    events.length = 0;
  };
  const sweep = vi.fn(async () => void events.push("sweep"));
  sweep.mockImplementationOnce(async () => void setTimeout(block));
  const shutdown = new AbortController();
  const running = guide.runSweeper(connect(), sweep, shutdown.signal);
  await expect.poll(() => events, POLLING).toContain("sweep");
  shutdown.abort();
  await running;
  expect(events[0]).toContain("no longer leading");
});

const { reserveReport, buildReport } = await runBlock<{
  reserveReport(redlock: Redlock): Promise<LeaseHandle>;
  buildReport(
    redlock: Redlock,
    handle: LeaseHandle,
    build: (signal: AbortSignal) => Promise<unknown>,
  ): Promise<void>;
}>("docs/guides/hand-over.md", "hand-over.ts");

it("a reserved report keeps others out until its build has ended, even with a failure", async () => {
  const handle = JSON.parse(JSON.stringify(await reserveReport(connect())));
  expect(await connect().tryAcquire("report")).toBeNull();
  const next = reserveReport(connect());
  await expect(buildReport(connect(), handle, fail)).rejects.toBe(FAILURE);
  await expect(next).resolves.toMatchObject({ resources: ["report"] });
});

it("a report whose lock is lost is told to stop, and its handle is refused afterwards", async () => {
  const deployment = new Deployment(1);
  const handle = await deployment.run(reserveReport(deployment.redlock()));
  const build = (signal: AbortSignal) => {
    deployment.servers[0]!.execute(["DEL", "lock:report"]);
    return once(signal, "abort");
  };
  for (const work of [build, fail]) {
    const building = buildReport(deployment.redlock(), handle, work);
    await expect(deployment.run(building)).rejects.toMatchObject({ code: "LEASE_LOST" });
  }
});

const takeReport = () => server.command("SET", "lock:report:daily", "another", "PX", "600000");

it("the first Lambda function releases before it returns, skips a taken report, and fails without Redis", async () => {
  vi.stubEnv("REDIS_URL", server.url);
  const { handler } = await runBlock<{ handler(): Promise<unknown> }>(
    "docs/serverless/aws-lambda.md",
    "report-lambda.ts",
  );
  await expect.poll(handler, POLLING).toEqual({ ran: true, value: "the report" });
  expect(await server.command("EXISTS", "lock:report:daily")).toBe(0);
  await takeReport();
  await expect.poll(handler, POLLING).toMatchObject({ ran: false });
  await server.kill();
  await expect(handler()).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
});

it("the first Vercel route answers with the report, with 409 while it is taken, and fails without Redis", async () => {
  const database = await restServer(server);
  onTestFinished(() => database.stop());
  vi.stubEnv("UPSTASH_REDIS_REST_URL", database.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", database.token);
  const { POST } = await runBlock<{ POST(request: Request): Promise<Response> }>(
    "docs/serverless/vercel-functions.md",
    "route.ts",
  );
  const post = () => POST(new Request("http://127.0.0.1/api/report", { method: "POST" }));
  await expect
    .poll(async () => (await post()).json(), POLLING)
    .toHaveProperty("value", "the report");
  await takeReport();
  await expect.poll(async () => (await post()).status, POLLING).toBe(409);
  database.answer(500);
  await expect(post()).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
});
