import { type RealServer, type RestServer, restServer, startServers } from "@redlatch/test-servers";
import { beforeAll, beforeEach, expect, it } from "vitest";
import { runProgram } from "../src/run-program.ts";
import { bun, deno, node, type Runtime } from "../src/runtimes.ts";
import {
  type Certificate,
  createCertificate,
  type Fault,
  startTlsGateway,
} from "../src/tls-gateway.ts";

const KEY = "lock:job";

/** The numbers of the program's requests for its key, if none of them fails. */
const ACQUISITION = 1;
const RELEASE = 2;

let server: RealServer;
let certificate: Certificate;

beforeAll(async () => {
  const pool = await startServers(1);
  server = pool.servers[0]!;
  return () => pool.stop();
});
beforeAll(() => {
  certificate = createCertificate();
  return () => certificate[Symbol.dispose]();
});
beforeEach(() => server.flush());

async function takeLock(runtime: Runtime, url: string, token: string): Promise<unknown> {
  const settings = JSON.stringify({ name: "database", rest: { url, token } });
  return JSON.parse(await runProgram(runtime, "closed-connections.mjs", settings));
}

/** Takes the lock through a gateway that meets one request for its key with a fault. */
async function takeLockWithFault(runtime: Runtime, fault: Fault, faultyRequest: number) {
  let requests = 0;
  const chooseFault = (body: string): Fault | undefined => {
    if (!body.includes(KEY)) return undefined;
    requests++;
    return requests === faultyRequest ? fault : undefined;
  };
  await using database = await restServer(server);
  await using gateway = await startTlsGateway(database, { certificate, chooseFault });
  const env = { NODE_EXTRA_CA_CERTS: certificate.certFile, DENO_CERT: certificate.certFile };
  const result = await takeLock({ ...runtime, env }, gateway.url, database.token);
  return { result, requests };
}

/** Deno itself repeats a request after GOAWAY and REFUSED_STREAM. */
const UNEXECUTED = [
  { runtime: node, fault: "GOAWAY" },
  { runtime: node, fault: "REFUSED_STREAM" },
  { runtime: deno, fault: "no close_notify" },
] as const;

const EXECUTED = [
  { runtime: node, fault: "half an answer" },
  { runtime: deno, fault: "half an answer" },
] as const;

it.each([...UNEXECUTED, ...EXECUTED])(
  "on $runtime.name, tryAcquire gets its lock after $fault",
  async ({ runtime, fault }) => {
    const { result } = await takeLockWithFault(runtime, fault, ACQUISITION);
    expect(result).toMatchObject({ attempts: expect.arrayContaining(["lost", "won"]) });
    expect(result).toMatchObject({ release: "released" });
  },
);

it.each(UNEXECUTED)(
  "on $runtime.name, a release deletes its key after $fault",
  async ({ runtime, fault }) => {
    const { result, requests } = await takeLockWithFault(runtime, fault, RELEASE);
    expect(result).toEqual({ attempts: ["won"], release: "released" });
    expect(requests).toBe(RELEASE + 1);
    expect(await server.command("EXISTS", KEY)).toBe(0);
  },
);

it.each(EXECUTED)(
  "on $runtime.name, a release that is repeated after $fault reports no loss",
  async ({ runtime, fault }) => {
    const { result, requests } = await takeLockWithFault(runtime, fault, RELEASE);
    expect(result).toEqual({ attempts: ["won"], release: "unreachable" });
    expect(requests).toBe(RELEASE + 1);
  },
);

it.each([node, deno])("on $name, a try names an untrusted certificate", async (runtime) => {
  await using database = await restServer(server);
  const chooseFault = () => undefined;
  await using gateway = await startTlsGateway(database, { certificate, chooseFault });
  const result = await takeLock(runtime, gateway.url, database.token);
  expect(result).toMatchObject({ error: expect.stringContaining("certificate") });
});

/** Starts a database that executes the release of a key, and then resets the connection instead of answering. */
async function startDroppingDatabase(): Promise<RestServer> {
  let commands = 0;
  const database = await restServer(server, {
    onExecuted(command) {
      if (!command.includes(KEY)) return;
      commands++;
      if (commands === RELEASE) database.dropReplies(1);
    },
  });
  return database;
}

it.each([
  { runtime: node, release: "unreachable" },
  { runtime: bun, release: "unreachable" },
  // Deno's `fetch` repeats the request, and returns only the second answer.
  { runtime: deno, release: "expired" },
])(
  "on $runtime.name, a release reports no loss if its connection is reset before the answer",
  async ({ runtime, release }) => {
    await using database = await startDroppingDatabase();
    const result = await takeLock(runtime, database.url, database.token);
    expect(result).toEqual({ attempts: ["won"], release });
    expect(await server.command("EXISTS", KEY)).toBe(0);
  },
);

it("on Deno, redlatch run succeeds if the connection of its release is reset before the answer", async () => {
  // Loads the scripts, so that the acquisition and the release take one request each.
  await using plain = await restServer(server);
  await takeLock(node, plain.url, plain.token);
  await using database = await startDroppingDatabase();
  const env = { REDLATCH_NODES: database.url.replace("//", `//:${database.token}@`) };
  const args = ["node_modules/redlatch/dist/cli.js", "run", "job", "--", "echo", "done"];
  expect(await runProgram({ ...deno, env }, ...args)).toBe("done\n");
  expect(await server.command("EXISTS", KEY)).toBe(0);
});

it.each([node, bun])("on $name, a release reports that its key is gone", async (runtime) => {
  let commands = 0;
  await using database = await restServer(server, {
    changeCommand(command) {
      if (!command.includes(KEY)) return command;
      commands++;
      return commands === RELEASE ? command.map((word) => (word === KEY ? "gone" : word)) : command;
    },
  });
  const result = await takeLock(runtime, database.url, database.token);
  expect(result).toEqual({ attempts: ["won"], release: "expired", isLost: true });
});
