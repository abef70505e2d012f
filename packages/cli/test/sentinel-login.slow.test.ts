import {
  type Companion,
  requireProgram,
  type ServerPool,
  startCompanion,
  startServers,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";

const ADVICE = /A Sentinel refuses the login\. .* sentinelPassword /g;

let pool: ServerPool;
let sentinel: Companion;

beforeAll(async () => {
  pool = await startServers(1, { password: "s3cret" });
  const { host, port: masterPort } = pool.servers[0]!;
  sentinel = await startCompanion({
    program: requireProgram("redis-server"),
    configuration: (port, directory) => `port ${port}
bind 127.0.0.1
dir ${directory}
sentinel monitor main ${host} ${masterPort} 1
sentinel auth-pass main s3cret
`,
    args: (file) => [file, "--sentinel"],
  });
  await sentinel.command("ACL", "SETUSER", "default", ">s3cret");
});

afterAll(() => Promise.all([sentinel.stop(), pool.stop()]));

const address = (login: string, query = ""): string =>
  `redis+sentinel://${login}127.0.0.1:${sentinel.port}/main${query}`;

it.concurrent.for([
  ["doctor", 1],
  ["run job -- true", 69],
  ["elect job -- true", 69],
  ["status job", 69],
  ["list", 69],
  ["release --force job", 69],
] as const)(
  "%s names sentinelPassword if only the master gets the password",
  async ([line, expectedCode], { expect }) => {
    const { code, text } = await callRedlatch(line, { REDLATCH_NODES: address(":s3cret@") }).ended;
    expect(text.match(ADVICE)).toHaveLength(1);
    expect(text).toContain("NOAUTH");
    expect(text).not.toContain("s3cret");
    expect(code).toBe(expectedCode);
  },
);

it("watch names sentinelPassword once, and not on standard output", async () => {
  const controller = new AbortController();
  const environment = { REDLATCH_NODES: address(":s3cret@") };
  const watch = callRedlatch("watch a b", environment, controller.signal);
  await expect.poll(watch.stdout, { timeout: 20_000 }).toContain("too few servers answered");
  controller.abort();
  expect((await watch.ended).text.match(ADVICE)).toHaveLength(1);
  expect(watch.stdout()).not.toContain("sentinelPassword");
});

it.each(["?protocol=2", "?sentinelPassword=wrong", "?sentinelPassword=wrong&protocol=2"])(
  "a Sentinel that refuses the login of %s gets the same advice",
  async (query) => {
    const nodes = address(":s3cret@", query);
    const { text } = await callRedlatch("status job", { REDLATCH_NODES: nodes }).ended;
    expect(text.match(ADVICE)).toHaveLength(1);
  },
);

it.each([
  ["", "NOAUTH"],
  [":wrong@", "WRONGPASS"],
])("a master that refuses the login '%s' is not taken for a Sentinel", async (login, reply) => {
  const nodes = address(login, "?sentinelPassword=s3cret");
  const { text } = await callRedlatch("status job", { REDLATCH_NODES: nodes }).ended;
  expect(text).toContain(reply);
  expect(text).not.toContain("sentinelPassword");
});

it("an address with sentinelPassword works", async () => {
  const nodes = address(":s3cret@", "?sentinelPassword=s3cret");
  const { code } = await callRedlatch("status job", { REDLATCH_NODES: nodes }).ended;
  expect(code).toBe(0);
});
