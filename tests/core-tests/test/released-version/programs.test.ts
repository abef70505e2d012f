import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { restServer } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { useDeployment } from "./deployment.ts";
import { RELEASES, type Version, withNewest } from "./releases.ts";

// Results may gain properties, so they are compared with `toMatchObject`.

const { builds, servers, urls } = useDeployment();

async function run(version: Version, program: string, args = urls()) {
  const env = { ...process.env, NODE_OPTIONS: "" };
  const words = [builds.program(version, program), ...args];
  const { stdout } = await promisify(execFile)(process.execPath, words, { env, timeout: 50_000 });
  await Promise.all(servers().map((server) => server.flush()));
  return JSON.parse(stdout);
}

/** Each release is compared with the same results of this version. */
const currentResults = new Map<string, unknown>();

async function runCurrent(program: string) {
  if (!currentResults.has(program)) currentResults.set(program, await run("current", program));
  return currentResults.get(program);
}

it.each(RELEASES)("a program with locks gets the same results as with %s", async (release) => {
  const released = await run(release, "calls");
  expect(released["tryUsing what is free"]).toEqual({ ran: true, value: 1 });
  expect(await runCurrent("calls")).toMatchObject(released);
});

it.each(withNewest("added-semaphores"))(
  "a program with semaphores and read-write locks gets the same results as with %s",
  async (release) => {
    const released = await run(release, "shared-lock-calls");
    expect(released["read beside a reader"]).toEqual({ ran: true, value: 1 });
    expect(await runCurrent("shared-lock-calls")).toMatchObject(released);
  },
);

it.each(withNewest("added-once"))(
  "a program with `once` gets the same results as with %s",
  async (release) => {
    const released = await run(release, "once-calls");
    expect(released["a later caller"]).toEqual({ ran: false, value: { token: "first" } });
    expect(await runCurrent("once-calls")).toMatchObject(released);
  },
);

it.each(withNewest("added-once"))(
  "a program with nested locks, waiters and a draining shutdown gets the same results as with %s",
  async (release) => {
    const released = await run(release, "waiting-calls");
    expect(released["a nested call gets its caller's lease"]).toBe(true);
    expect(await runCurrent("waiting-calls")).toMatchObject(released);
  },
);

it.each(withNewest("added-weights"))(
  "a program with weights, its own driver and the event `notStored` gets the same results as with %s",
  async (release) => {
    const released = await run(release, "weight-calls");
    expect(released).toMatchObject({
      "the permits of a heavy call": 2,
      "a waiter after the limit has grown": 2,
      "the event of a value that is not stored": [[["once:map"], "RESULT_NOT_STORED"]],
    });
    expect(await runCurrent("weight-calls")).toMatchObject(released);
  },
);

it.each(withNewest("moved-tombstones"))(
  "a driver with a key prefix sees the same keys and acquisitions as with %s",
  async (release) => {
    const released = await run(release, "driver-calls");
    expect(released).toMatchObject({
      "the keys of a lock": [expect.stringMatching(/^app:fence.*:colocated$/), "app:lock:taken"],
      "a free lock": [{ startsWork: true, hasTimeLeft: true }],
      "a held lock": [{ startsWork: false }],
      "a stored result": [{ startsWork: true }],
    });
    expect(await runCurrent("driver-calls")).toMatchObject(released);
  },
);

it.each(withNewest("added-locks-by-owner"))(
  "a program with locks by owner gets the same results as with %s",
  async (release) => {
    const released = await run(release, "by-owner-calls");
    expect(released).toMatchObject({
      "releaseByOwner of the owner": "released",
      "releaseByOwner without Redis": "unreachable",
    });
    expect(await runCurrent("by-owner-calls")).toMatchObject(released);
  },
);

it.each(withNewest("added-locks"))(
  "each adapter names its node and its keys as in %s",
  async (release) => {
    const server = servers()[0]!;
    const rest = await restServer(server, { token: "token" });
    onTestFinished(() => rest.stop());
    const args = [server.url, rest.url];
    const released = await run(release, "adapter-calls", args);
    expect(released.upstash).toMatchObject({ hasKey: 1, release: "released" });
    expect(await run("current", "adapter-calls", args)).toMatchObject(released);
  },
);
