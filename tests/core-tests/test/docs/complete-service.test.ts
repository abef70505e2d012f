import { once } from "node:events";
import { hostname } from "node:os";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  editText,
  freePort,
  type ServerPool,
  spawnScript,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { buildService, FRAMEWORKS, startService } from "./complete-service.ts";
import { end, expectOneShutdown, SIGNAL_PAIRS, setTimeLimit } from "./stop-program.ts";

const ROOT = new URL("../../../../", import.meta.url);

let pool: ServerPool;
let url: string;
/** Another process, which also takes locks. */
let other: Redlock;
let redis: Redis;

beforeAll(async () => {
  pool = await startServers(1);
  url = pool.servers[0]!.url;
  redis = new Redis(url);
  other = new Redlock([ioredisNode(redis)], { ttlMs: 120_000, nodeTimeoutMs: 5_000 });
});
afterAll(async () => {
  redis?.disconnect();
  await pool?.stop();
});

const withWait = (code: string, waitMs: number) =>
  editText(code, ["{ owner }", `{ owner, waitMs: ${waitMs} }`]);

/** Passes these options to the route's call. */
const withOptions = (code: string, options: string) =>
  editText(code, [/`invoice:\$\{id\}`,/, `$& ${options},`]);

/** Has the route's callback run these statements before it returns its PDF. */
const withWork = (code: string, work: string) =>
  editText(code, [/async \(\) => (`.*`)/, `async (lease) => { ${work}; return $1; }`]);

const refusal = (status: number, code: string, workStarted: boolean) => ({
  status,
  body: JSON.stringify({ code, workStarted }),
});

interface Edit {
  /** What the route does before `assertHeld`. */
  readonly read?: string;
  /** What it does afterwards. */
  readonly write?: string;
  /** The code in the response, if the error is Redlatch's. */
  readonly code?: string;
  readonly log: string;
}

/** The ways in which the route's callback can fail, by the ID in the request. */
const EDITS: Record<string, Edit> = {
  "lost-before": { read: "await lose();", code: "LEASE_LOST", log: "lost" },
  "lost-during": { write: "await lose();", code: "LEASE_LOST", log: "lost" },
  // Only the release finds this loss.
  "lost-after": {
    write: 'await redis.del("lock:invoice:" + id);',
    code: "LEASE_LOST",
    log: "lost",
  },
  "returns-early": {
    write: 'await lose(); if (lease.signal.aborted) return "half a PDF";',
    code: "LEASE_LOST",
    log: "lost",
  },
  "throws-early": {
    write: "await lose(); lease.signal.throwIfAborted();",
    code: "LEASE_LOST",
    log: "lost",
  },
  aborted: {
    write: "await lose(); await sleep(1, 0, { signal: lease.signal });",
    code: "LEASE_LOST",
    log: "lost",
  },
  "nested-lost": {
    write: 'await redlock.using("inner", () => redis.del("lock:inner"));',
    code: "LEASE_LOST",
    log: '"inner"',
  },
  "nested-held": {
    write: 'await redlock.using("invoice:" + id, { waitMs: 0 }, () => {});',
    code: "RESOURCE_HELD",
    log: "nested-held",
  },
  "nested-unreachable": {
    write: `const closed = new Redis(url, { lazyConnect: true });
      closed.disconnect();
      await new Redlock([ioredisNode(closed)]).tryUsing("unreachable", () => {});`,
    code: "QUORUM_UNREACHABLE",
    log: '"unreachable"',
  },
  "lost-and-fails": { write: 'await lose(); throw new Error("no database");', log: "no database" },
  fails: { write: 'throw new Error("no database");', log: "no database" },
};

function addEdits(code: string): string {
  const listSteps = (step: "read" | "write") =>
    Object.entries(EDITS)
      .map(([id, edit]) => `if (id === "${id}") { ${edit[step] ?? ""} }`)
      .join("\n");
  const lose =
    'const lose = () => redis.del("lock:invoice:" + id).then(() => lease.extend()).catch(() => {});';
  return withWork(code, `${lose} ${listSteps("read")} lease.assertHeld(); ${listSteps("write")}`);
}

describe.each(FRAMEWORKS)("on %s", (framework) => {
  /** Starts the service with the routes of `shutdown-routes.mjs`. */
  async function startWithRoutes(timeLimitMs: number) {
    const addRoutes = 'import { addRoutes } from "./shutdown-routes.mjs"; addRoutes(app, redlock);';
    // On a busy machine, requests may wait long for SIGTERM.
    const edit = (code: string) =>
      editText(
        withWait(setTimeLimit(code, timeLimitMs), 50_000),
        ["const STATUSES", `${addRoutes} $&`],
        // Express keeps an idle connection for only 5 seconds, which no wide bound would notice.
        ["let isStopping", "server.keepAliveTimeout = 120_000; $&"],
      );
    const service = await startService(framework, url, edit);
    const untilStarted = (count: number) =>
      expect.poll(() => service.output.stdout.match(/started/g)?.length).toBe(count);
    return { ...service, untilStarted };
  }

  it("the service names the holder in its log and in `redlatch status`, but not to a client", async () => {
    const hold = `if (id === "${framework}") { console.log("holding"); await new Promise(() => {}); }`;
    const holder = await startService(framework, url, (code) => withWork(code, hold));
    const rival = await startService(framework, url, (code) => withWait(code, 1_000));
    const path = `/invoices/${framework}/pdf`;
    expect(await rival.send(path)).toEqual({
      status: 200,
      body: JSON.stringify({ pdf: `the PDF of invoice ${framework}` }),
    });
    holder.post(path);
    await expect.poll(() => holder.output.stdout).toContain("holding");

    const owner = `${hostname()}:${holder.program.pid}`;
    await expect.poll(() => rival.send(path)).toEqual(refusal(409, "RESOURCE_HELD", false));
    await expect.poll(() => rival.output.stderr).toContain(owner);
    const main = new URL("packages/cli/src/main.ts", ROOT);
    const status = spawnScript(main, ["status", `invoice:${framework}`], { REDLATCH_NODES: url });
    expect(await text(status.stdout)).toContain(owner);
  });

  it("the service responds with 500 to every error after its callback has started, and logs it", async () => {
    const { send, output } = await startService(framework, url, addEdits);
    for (const [id, { code, log }] of Object.entries(EDITS)) {
      Object.assign(output, { stdout: "", stderr: "" });
      const answer = await send(`/invoices/${id}/pdf`);
      expect(answer, id).toMatchObject({ status: 500, retryAfter: undefined });
      if (code) expect(answer, id).toEqual(refusal(500, code, true));
      await expect.poll(() => output.stdout + output.stderr, { message: id }).toContain(log);
    }
  });

  it("the service responds with 500, and logs why, if its callback returns early because of the shutdown", async () => {
    const returnEarly = `if (id === "late") {
      void redlock.close();
      while (!lease.signal.aborted) await sleep(1);
      return "half a PDF";
    }`;
    const { send, output } = await startService(framework, url, (code) =>
      withWork(code, returnEarly),
    );
    expect(await send("/invoices/late/pdf")).toEqual(refusal(500, "CLOSED", true));
    await expect.poll(() => output.stderr).toContain("closed");
  });

  it("at SIGTERM the service waits neither for an idle connection nor for one that becomes idle later", async () => {
    const { program, post, untilStarted } = await startWithRoutes(60_000);
    const running = post("/jobs/holder/1");
    await untilStarted(1);
    expect(await post("/invoices/42/pdf")).toBe(200);
    const startMs = performance.now();
    expect(await end(program)).toEqual({ complaints: "", code: 0 });
    expect(performance.now() - startMs).toBeLessThan(30_000);
    expect(await running).toBe(200);
  });

  it("at SIGTERM the service finishes every kind of running request, although clients keep their connections busy", async () => {
    const timeLimitMs = 60_000;
    const { program, post, untilStarted, output } = await startWithRoutes(timeLimitMs);
    const kinds = [
      ...["holder", "waiter", "late-lock", "second-lock", "acquire"],
      ...["once", "semaphore", "reader", "writer"],
    ];
    const paths = kinds.flatMap((kind) => [1, 2, 3].map((id) => `/jobs/${kind}/${id}`));
    const answers = paths.map(async (path) => [path, await post(path)]);
    const hangUp = new AbortController();
    post("/jobs/hung-up/1", hangUp.signal);
    await untilStarted(paths.length + 1);
    hangUp.abort();
    const busyClients = [1, 2, 3, 4].map(async (id) => {
      let answer: unknown = 200;
      while (answer === 200) answer = await post(`/invoices/${id}/pdf`);
      return answer;
    });

    const startMs = performance.now();
    expect(await end(program)).toEqual({ complaints: "", code: 0 });
    expect(performance.now() - startMs).toBeLessThan(timeLimitMs / 2);
    expect(await Promise.all(answers)).toEqual(paths.map((path) => [path, 200]));
    for (const answer of await Promise.all(busyClients)) expect(answer).toMatch(/^(ECONN|EPIPE)/);
    expect(output.stdout).toContain("finished without a client");
    for (const resource of ["own:1", "shared", "second:1", "acquired", "hung-up"])
      expect((await other.inspect(resource)).verdict).toBe("free");
  });

  it("the service ends after its time limit although a request never ends, and answers one that still waits", async () => {
    const lease = await other.acquire("invoice:7");
    onTestFinished(async () => void (await lease.release()));
    const { program, post, untilStarted } = await startWithRoutes(100);
    const endless = post("/jobs/endless/1");
    const waiting = post("/invoices/7/pdf");
    await untilStarted(1);
    await expect.poll(async () => (await other.inspect("invoice:7")).waiters).toBe(1);
    expect(await end(program)).toEqual({ complaints: "this Redlock was closed\n", code: 0 });
    expect(await endless).toBe("ECONNRESET");
    expect(await waiting).toBe(503);
  });

  // Both frameworks have the same handler, so Fastify gets only one pair.
  it.each(framework === "Express" ? SIGNAL_PAIRS : SIGNAL_PAIRS.slice(-1))(
    "after %s and then %s the service shuts down once, and finishes its request",
    async (first, second) => {
      const id = `${first}-${second}`;
      const { program, post } = await startWithRoutes(60_000);
      const lease = await other.acquire(`invoice:${id}`);
      const waiting = post(`/invoices/${id}/pdf`);
      await expectOneShutdown(program, [first, second], other, lease);
      expect(await waiting).toBe(200);
    },
  );
});

it('control: with `onLost: "return"`, the service responds with 200 to work that was cut off', async () => {
  const { send } = await startService("Express", url, (code) =>
    withOptions(addEdits(code), '{ onLost: "return" }'),
  );
  expect(await send("/invoices/returns-early/pdf")).toEqual({
    status: 200,
    body: JSON.stringify({ pdf: "half a PDF" }),
  });
});

it("control: Fastify's `app.close()` waits for a connection that becomes idle after the signal", async () => {
  const untilSignal =
    'console.log("holding"); await new Promise((resolve) => process.once("SIGTERM", resolve));';
  const { program, output, post } = await startService("Fastify", url, (code) =>
    editText(
      withWork(code, `if (id === "slow") { ${untilSignal} await sleep(300); }`),
      [
        /process\.on\("SIGINT".*/,
        'process.on("SIGTERM", () => app.close().then(() => process.exit()));',
      ],
      ["const { server } = app;", "$& console.log(server.keepAliveTimeout);"],
    ),
  );
  const running = post("/invoices/slow/pdf");
  await expect.poll(() => output.stdout).toContain("holding");
  program.kill("SIGTERM");
  expect(await running).toBe(200);
  await sleep(2_000);
  expect(program.exitCode).toBeNull();
  expect(Number.parseInt(output.stdout, 10)).toBeGreaterThan(60_000);
});

it("control: Fastify's `request.signal` aborts the call of a POST whose client is still waiting", async () => {
  const options = '{ signal: id === "first" ? undefined : request.signal }';
  const { send } = await startService("Fastify", url, (code) => withOptions(code, options));
  expect(await send("/invoices/signal/pdf")).toMatchObject({
    status: 500,
    body: expect.stringContaining("aborted"),
  });
});

it("the service serves every request around a restart without data, but not with `waitMs: 2_000`", async () => {
  const restarting = await startServers(1);
  onTestFinished(() => restarting.stop());
  const server = restarting.servers[0]!;
  const printed = await startService("Express", server.url);
  const control = await startService("Express", server.url, (code) => withWait(code, 2_000));
  let isBack = false;
  /** Sends requests until one that began after the restart succeeds, and returns their statuses. */
  async function keepPosting({ post }: typeof printed, id: string) {
    const statuses: unknown[] = [];
    const deadline = performance.now() + 45_000;
    while (performance.now() < deadline) {
      const wasBack = isBack;
      statuses.push(await post(`/invoices/${id}/pdf`));
      if (wasBack && statuses.at(-1) === 200) break;
      await sleep(10);
    }
    return statuses;
  }
  const traffic = Promise.all([
    Promise.all(["a", "a", "b", "c"].map((id) => keepPosting(printed, id))),
    Promise.all(["d", "d", "e", "f"].map((id) => keepPosting(control, id))),
  ]);
  await sleep(200);
  await server.kill();
  await server.restart();
  isBack = true;

  const [served, refused] = await traffic;
  expect(new Set(served.flat())).toEqual(new Set([200]));
  for (const statuses of refused) expect(statuses).toContain(503);
});

it("the Express service exits after its `graceMs` although a callback under a lock never ends", async () => {
  const hang = 'if (id === "hung") { console.log("holding"); await sleep(600_000); }';
  const { program, output, post } = await startService("Express", url, (code) =>
    editText(setTimeLimit(withWork(code, hang), 100), ["graceMs: 5_000", "graceMs: 100"]),
  );
  const hung = post("/invoices/hung/pdf");
  await expect.poll(() => output.stdout).toContain("holding");
  const startMs = performance.now();
  expect(await end(program)).toMatchObject({ code: 0 });
  expect(performance.now() - startMs).toBeLessThan(30_000);
  expect(await hung).toBe("ECONNRESET");
});

it("the Express service finishes its shutdown although Ctrl-C has stopped the reader of its log", async () => {
  const log =
    'for (const line of "abc") await sleep(10, [console.log(line), console.error(line)]);';
  const edit = (code: string) =>
    `${editText(code, ["await redlock.close(", `${log} $&`])} console.log("ready");`;
  const env = { REDIS_URL: url, PORT: String(await freePort()) };
  const program = spawnScript(await buildService("Express", edit), [], env);
  onTestFinished(() => void program.kill("SIGKILL"));
  await once(program.stdout, "data");
  program.stdout.destroy();
  program.stderr.destroy();
  program.kill("SIGINT");
  expect(await once(program, "exit")).toEqual([0, null]);
});

it("the Express service throws without REDIS_URL, instead of locking on its own machine", async () => {
  const stub = 'class Redis { constructor() { throw new Error("it connects"); } }';
  const edit = (code: string) => editText(code, [/^import .* from "ioredis";$/m, stub]);
  const program = spawnScript(await buildService("Express", edit), [], {
    REDIS_URL: "",
  });
  expect(await text(program.stderr)).toContain("Error: REDIS_URL is missing");
});
