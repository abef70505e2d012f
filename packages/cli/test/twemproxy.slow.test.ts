import {
  type Companion,
  type ServerPool,
  startServers,
  startTwemproxy,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";

// The manual says that no command can connect to twemproxy. If one learns to, update docs/operations.md.

let pool: ServerPool;
let proxy: Companion;
beforeAll(async () => {
  pool = await startServers(1);
  proxy = await startTwemproxy(pool.servers);
});
afterAll(async () => {
  await proxy?.stop();
  await pool?.stop();
});

/** The address with the only option for twemproxy that an address can have. */
const throughProxy = () => ({ REDLATCH_NODES: `${proxy.url}?protocol=2` });

it.concurrent.for([
  ["run job -- true", 69],
  ["elect job -- true", 69],
  ["status job", 69],
  ["list", 69],
  ["release --force job", 69],
  ["doctor", 1],
] as const)("redlatch %s cannot connect to twemproxy", async ([line, code], test) => {
  test.expect(await callRedlatch(line, throughProxy()).ended).toEqual({
    code,
    text: expect.stringContaining(`not connected to ${proxy.host}:${proxy.port}`),
  });
});

it.concurrent("redlatch watch gets no answer through twemproxy", async (test) => {
  const controller = new AbortController();
  const { text, ended } = callRedlatch("watch job", throughProxy(), controller.signal);
  test.onTestFinished(async () => {
    controller.abort();
    await ended;
  });
  await test.expect.poll(text).toContain("too few servers answered");
});

it.concurrent("doctor can check a server behind twemproxy directly", async (test) => {
  const { ended } = callRedlatch("doctor", { REDLATCH_NODES: pool.servers[0]!.url });
  test.expect(await ended).toMatchObject({ code: 0 });
});
