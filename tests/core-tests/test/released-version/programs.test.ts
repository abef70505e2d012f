import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { restServer } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { useDeployment } from "./deployment.ts";
import { BASELINE, type Version, withNewest } from "./releases.ts";

// Results may gain properties, so they are compared with `toMatchObject`.

const { builds, servers, urls } = useDeployment();

async function run(version: Version, program: string, args = urls()) {
  const env = { ...process.env, NODE_OPTIONS: "" };
  const words = [builds.program(version, program), ...args];
  const { stdout } = await promisify(execFile)(process.execPath, words, { env, timeout: 50_000 });
  await Promise.all(servers().map((server) => server.flush()));
  return JSON.parse(stdout);
}

/** Each row has a few of the expected results, so that a program cannot pass by failing in both versions. */
it.each([
  ["locks", "calls", { "tryUsing what is free": { ran: true, value: 1 } }],
  [
    "lost locks, automatic extension and the default checks",
    "default-calls",
    {
      "using after a loss": { throws: "LeaseLostError", code: "LEASE_LOST" },
      "the value of work that has lost its lock": "done",
      "onLost: return": "done",
      "await using after a loss": { code: "LEASE_LOST" },
      "release after a loss": "expired",
      "acquire without ttlMs": "extended",
      "acquire with ttlMs": "lost",
      "restore with autoExtend": "extended",
      "a client with other servers": { code: "QUORUM_UNREACHABLE" },
      "onNodeListMismatch: warn": 1,
      "restartGuard: false": 1,
      "work that is passed to acquire": { throws: "TypeError" },
      "a key that lacks a value": { throws: "TypeError" },
      "an option of the Redlock on an adapter": { throws: "TypeError" },
      "once on a nearly full server": { code: "QUORUM_UNREACHABLE" },
      "once with allowEviction": { ran: true, value: 1 },
    },
  ],
  [
    "work that stops early",
    "stopped-work-calls",
    {
      "a refused call": { code: "RESOURCE_HELD", workStarted: false },
      "a refused call inside work": { code: "RESOURCE_HELD", workStarted: true },
      "work that stops after a loss": { code: "LEASE_LOST", workError: "AbortError" },
      "work that stops at maxHoldMs": { code: "HOLD_LIMIT", workError: "AbortError" },
      "work that returns early at the caller's signal": { code: "ABORTED", value: "half" },
      "work that stops at close": { code: "CLOSED", workError: "AbortError" },
    },
  ],
  [
    "semaphores and read-write locks",
    "shared-lock-calls",
    { "read beside a reader": { ran: true, value: 1 } },
  ],
  ["`once`", "once-calls", { "a later caller": { ran: false, value: { token: "first" } } }],
  [
    "nested locks, waiters and a draining shutdown",
    "waiting-calls",
    { "a nested call gets its caller's lease": true },
  ],
  [
    "weights, its own driver and the event `notStored`",
    "weight-calls",
    {
      "the permits of a heavy call": 2,
      "a waiter after the limit has grown": 2,
      "the event of a value that is not stored": [[["once:map"], "RESULT_NOT_STORED"]],
    },
  ],
  [
    "a driver that watches acquisitions",
    "driver-calls",
    {
      "a free lock": [{ startsWork: true, hasTimeLeft: true }],
      "a held lock": [{ startsWork: false }],
      "a stored result": [{ startsWork: true }],
    },
  ],
  [
    "locks by owner",
    "by-owner-calls",
    { "releaseByOwner of the owner": "released", "releaseByOwner without Redis": "unreachable" },
  ],
])(`a program with %s gets the same results as with ${BASELINE}`, async (_, program, expected) => {
  const released = await run(BASELINE, program);
  expect(released).toMatchObject(expected);
  expect(await run("current", program)).toMatchObject(released);
});

// The names of keys and nodes are stored data, so the remaining tests also run older releases.

it.each(withNewest("moved-tombstones"))(
  "a driver with a key prefix stores the same keys as with %s",
  async (release) => {
    const readKeys = async (version: Version) =>
      (await run(version, "driver-calls"))["the keys of a lock"];
    const released = await readKeys(release);
    expect(released).toEqual([expect.stringMatching(/^app:fence.*:colocated$/), "app:lock:taken"]);
    expect(await readKeys("current")).toEqual(released);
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
