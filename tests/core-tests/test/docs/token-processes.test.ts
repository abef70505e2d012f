import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type ServerPool, spawnScript, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { buildProgram } from "./run-block.ts";

/**
 * A web service around the guide's client, whose `fetchToken` follows the guide's advice on refresh tokens, unless the
 * request names a `mistake`. Redis also serves as its database.
 */
const SERVICE = `
  import { createServer } from "node:http";
  import { Redis } from "ioredis";
  import { Redlock as Lock } from "redlatch";
  import { ioredisNode } from "redlatch/ioredis";
  const redis = new Redis(process.argv[2]);
  const redlock = new Lock([ioredisNode(redis)], { nodeTimeoutMs: 5_000 });
  const remembered = new Map();
  const server = createServer(async (request, response) => {
    const query = new URLSearchParams(request.url.slice(1));
    const { account, provider, mistake } = Object.fromEntries(query);
    const hangUp = new AbortController();
    response.on("close", () => {
      hangUp.abort();
      redis.set("closed:" + account, "1");
    });
    if (!remembered.has(account)) remembered.set(account, await redis.get(account));
    async function fetchToken() {
      const current = mistake === "memory" ? remembered.get(account) : await redis.get(account);
      const signal = mistake === "signal" ? hangUp.signal : undefined;
      const answer = await fetch(provider + "/refresh/" + current, { signal });
      if (!answer.ok) throw new Error("invalid_grant");
      const { text, refreshToken } = await answer.json();
      remembered.set(account, refreshToken);
      const save = () => redis.set(account, refreshToken);
      if (mistake === "late save") setTimeout(save, 60_000);
      else await save();
      return { text, expiresIn: 3_600 };
    }
    const call = createClient(redlock, account, fetchToken)(provider + "/api");
    response.end(await call.then((answer) => answer.text(), (error) => error.message));
  });
  server.listen(0, "127.0.0.1", () => process.stdout.write(String(server.address().port)));`;

const program = await buildProgram("docs/guides/once.md", "token.ts", (code) => code + SERVICE);

let pool: ServerPool;
let database: Redis;
let services: Service[];

type Service = ReturnType<typeof startService>;

function startService() {
  const child = spawnScript(program, [pool.servers[0]!.url]);
  const exited = once(child, "exit");
  const port = once(child.stdout, "data").then(String);
  async function kill(): Promise<void> {
    child.kill("SIGKILL");
    await exited;
  }
  return { port, kill };
}

beforeAll(async () => {
  pool = await startServers(1);
  database = new Redis(pool.servers[0]!.url);
  services = [startService(), startService(), startService()];
  await Promise.all(services.map(({ port }) => port));
});

afterAll(async () => {
  await Promise.all(services.map(({ kill }) => kill()));
  database.disconnect();
  await pool.stop();
});

/** Starts a provider for a new account. It accepts each refresh token once, and only its latest access token. */
async function signIn(mistake: "none" | "memory" | "late save" | "signal" = "none") {
  const account = crypto.randomUUID();
  const provider = {
    refreshes: 0,
    refusals: 0,
    accessToken: "revoked",
    /** A refresh waits for these two before and after it uses up its refresh token. */
    beforeRefresh: async (): Promise<unknown> => undefined,
    afterRefresh: async (): Promise<unknown> => undefined,
  };
  const server = createServer(async ({ url, headers }, response) => {
    response.setHeader("connection", "close");
    if (url === "/api") {
      const isValid = headers.authorization === `Bearer ${provider.accessToken}`;
      return response.writeHead(isValid ? 200 : 401).end(isValid ? "data" : "unauthorized");
    }
    await provider.beforeRefresh();
    if (url !== `/refresh/r${provider.refreshes}`) {
      provider.refusals++;
      return response.writeHead(400).end();
    }
    provider.accessToken = `a${++provider.refreshes}`;
    const tokens = { text: provider.accessToken, refreshToken: `r${provider.refreshes}` };
    await provider.afterRefresh();
    return response.end(JSON.stringify(tokens));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  await database.set(account, "r0");

  const { port } = server.address() as AddressInfo;
  const query = new URLSearchParams({ account, provider: `http://127.0.0.1:${port}`, mistake });
  async function call(service: Service, signal: AbortSignal | null = null): Promise<string> {
    return (await fetch(`http://127.0.0.1:${await service.port}/?${query}`, { signal })).text();
  }
  /** Makes three concurrent calls in each process, and returns their different answers. */
  async function callEverywhere(): Promise<string[]> {
    const calls = services.flatMap((service) => [call(service), call(service), call(service)]);
    return [...new Set(await Promise.all(calls))];
  }
  return { account, provider, call, callEverywhere };
}

type Session = Awaited<ReturnType<typeof signIn>>;

it("the recipe for a token serves all waiting calls if the process that refreshes it is killed", async () => {
  const { account, provider, call, callEverywhere } = await signIn();
  const victim = startService();
  onTestFinished(victim.kill);
  provider.beforeRefresh = () => new Promise(() => {});
  call(victim).catch(() => {});
  const readExpiryMs = () => database.pexpiretime(`lock:once:token:${account}`);
  await expect.poll(readExpiryMs).toBeGreaterThan(0);
  const answers = callEverywhere();
  // After an extension, the lock outlasts the default `waitMs` of these calls.
  const firstExpiryMs = await readExpiryMs();
  await expect.poll(readExpiryMs).toBeGreaterThan(firstExpiryMs + 1_000);
  await victim.kill();
  provider.beforeRefresh = async () => {};

  expect(await answers).toEqual(["data"]);
  expect(provider).toMatchObject({ refreshes: 1, refusals: 0 });
});

it("three processes that follow the guide use each refresh token once, whichever of them refreshes", async () => {
  const { provider, call, callEverywhere } = await signIn();
  for (const service of services) {
    provider.accessToken = "revoked";
    expect(await call(service)).toBe("data");
    provider.accessToken = "revoked";
    expect(await callEverywhere()).toEqual(["data"]);
  }
  expect(provider).toMatchObject({ refreshes: 6, refusals: 0 });
});

it("control: a process that keeps the refresh token in memory reuses it after another process has refreshed", async () => {
  const { provider, call } = await signIn("memory");
  const answers: string[] = [];
  for (const index of [0, 1, 0]) {
    provider.accessToken = "revoked";
    answers.push(await call(services[index]!));
  }
  expect(answers).toEqual(["data", "data", "invalid_grant"]);
});

it("control: a refresh token that is saved after fetchToken has returned comes too late for the next refresh", async () => {
  const { provider, call } = await signIn("late save");
  expect(await call(services[0]!)).toBe("data");
  provider.accessToken = "revoked";
  expect(await call(services[1]!)).toBe("invalid_grant");
});

/** Makes a call whose client hangs up after the provider has replaced the refresh token, but before it answers. */
async function hangUpDuringRefresh({ account, provider, call }: Session): Promise<void> {
  const client = new AbortController();
  let answer = (): void => {};
  provider.afterRefresh = () => {
    client.abort();
    return new Promise<void>((resolve) => (answer = resolve));
  };
  await expect(call(services[0]!, client.signal)).rejects.toThrow("aborted");
  await expect.poll(() => database.get(`closed:${account}`)).toBe("1");
  provider.afterRefresh = async () => {};
  answer();
}

it("a refresh without the request's signal saves the new refresh token although its client hangs up", async () => {
  const session = await signIn();
  await hangUpDuringRefresh(session);
  session.provider.accessToken = "revoked";
  expect(await session.callEverywhere()).toEqual(["data"]);
  expect(session.provider).toMatchObject({ refreshes: 2, refusals: 0 });
});

it("control: a refresh with the request's signal loses the new refresh token, and all later calls fail", async () => {
  const session = await signIn("signal");
  await hangUpDuringRefresh(session);
  expect(await session.callEverywhere()).toEqual(["invalid_grant"]);
});
