import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { editText, pollUntil, restServer, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { Target } from "./target.ts";
import { bundleText, Workerd } from "./workerd.ts";

// Disconnects from the Worker at the top of docs/serverless/README.md, which runs in workerd.

const page = readFileSync(new URL("../../../docs/serverless/README.md", import.meta.url), "utf8");
const [PRINTED] = /^\/\/ worker\.js\n.*?(?=^```)/ms.exec(page)!;

const addOptions = (code: string, options: string) =>
  editText(code, ["const options = {", `$& ${options},`]);

/** The printed Worker with the addition under "Clients that disconnect". */
const WITH_SIGNAL = addOptions(PRINTED, "signal: request.signal");
const SIGNAL_FLAGS = ["enable_request_signal"];

/** Gives the Worker work of two requests. The first lasts until `finishRequest`. */
async function startWorker(code: string, flags: string[] = []) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const database = await restServer(server);
  onTestFinished(() => database.stop());
  const target = await Target.start();
  onTestFinished(() => target[Symbol.asyncDispose]());
  const { promise, resolve: finishRequest } = Promise.withResolvers<void>();
  target.held = promise;
  const work = `{
    for (let count = 0; count < 2; count++) {
      const { ok } = await fetch("${target.url}", { signal: lease.signal });
      if (!ok) throw new Error("the target failed");
    }
  }`;
  // The lock must not expire during a test, or it would look released.
  const edited = addOptions(code, "ttlMs: 600_000, nodeTimeoutMs: 20_000");
  const workerd = await Workerd.startBundle(
    await bundleText(editText(edited, ['"the report"', work])),
    { UPSTASH_REDIS_REST_URL: database.url, UPSTASH_REDIS_REST_TOKEN: database.token },
    flags,
  );
  onTestFinished(() => workerd[Symbol.asyncDispose]());

  const isLocked = async () => (await server.command("EXISTS", "lock:report:daily")) === 1;
  async function disconnectDuring(phase: string): Promise<void> {
    if (phase === "the acquisition") database.delay(1_000);
    const hasBegun = phase === "the acquisition" ? isLocked : async () => target.began.length > 0;
    const begun = pollUntil(`${phase} begins`, hasBegun, { timeoutMs: 30_000 });
    // Holds back the acquisition's reply until the client has left.
    await workerd.hangUp(
      "report",
      begun.then(() => database.halfOpen()),
    );
    database.heal();
  }
  return { target, finishRequest, isLocked, disconnectDuring, readLog: () => workerd.log.join("") };
}

it.each(["the acquisition", "the work"])(
  "if its client disconnects during %s, the manual's Worker finishes the work and releases the lock",
  async (phase) => {
    const { target, finishRequest, isLocked, disconnectDuring } = await startWorker(PRINTED);
    await disconnectDuring(phase);
    expect(await isLocked()).toBe(true);
    finishRequest();
    await expect.poll(isLocked).toBe(false);
    expect(target.processed).toHaveLength(2);
  },
);

it.each(["the acquisition", "the work"])(
  "if its client disconnects during %s, the manual's Worker with request.signal stops early and releases the lock",
  async (phase) => {
    const { target, isLocked, disconnectDuring } = await startWorker(WITH_SIGNAL, SIGNAL_FLAGS);
    await disconnectDuring(phase);
    await expect.poll(isLocked).toBe(false);
    expect(target.processed).toEqual([]);
  },
);

it("the manual's Worker logs a failure that happens after its client has disconnected", async () => {
  const { target, finishRequest, isLocked, disconnectDuring, readLog } = await startWorker(PRINTED);
  await disconnectDuring("the work");
  target.status = 500;
  finishRequest();
  await expect.poll(readLog).toContain("the target failed");
  expect(await isLocked()).toBe(false);
});

it("control: with only request.signal and the waitUntil option, a disconnect leaves the lock held", async () => {
  const code = editText(WITH_SIGNAL, [/^ *ctx\.waitUntil\(.*/m, ""]);
  const { finishRequest, isLocked, disconnectDuring } = await startWorker(code, SIGNAL_FLAGS);
  await disconnectDuring("the work");
  finishRequest();
  await sleep(2_000);
  expect(await isLocked()).toBe(true);
});

it("the manual's streamUnderLock releases its lock if a Worker's client disconnects before the stream opens", async () => {
  const source = readFileSync(
    new URL("../../recipes/src/locked-stream.ts", import.meta.url),
    "utf8",
  );
  const [recipe] = /function streamUnderLock.*/s.exec(source)!;
  const respond = `return new Response(await streamUnderLock(redlock, "report:daily", options, async (signal) => {
    await (async (lease) => "the report")({ signal });
    return new ReadableStream();
  }));`;
  const code = editText(WITH_SIGNAL, [/const call = .*409 \}\);/s, respond]) + recipe;
  const { isLocked, disconnectDuring } = await startWorker(code, SIGNAL_FLAGS);
  await disconnectDuring("the work");
  await expect.poll(isLocked).toBe(false);
});
