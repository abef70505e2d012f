import { type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { run } from "../src/program.ts";
import { captureTerminal } from "./capture.ts";

let pool: ServerPool;
let args: string[];

beforeAll(async () => {
  pool = await startServers(5, { password: "s3cret" });
  args = ["demo", "--seconds", "6", "--nodes", pool.servers.map(({ url }) => url).join(",")];
});
afterAll(() => pool?.stop());

const keys = () => Promise.all(pool.servers.map((server) => server.command("KEYS", "*")));

it("on real servers, the demo simulates its faults in front of them and touches only its own keys", async () => {
  for (const server of pool.servers) await server.command("SET", "lock:somebody", "else");
  const terminal = captureTerminal();
  expect(await run(args, terminal)).toBe(0);
  const text = terminal.text();
  expect(text).toContain("PROVED");
  expect(text).toContain("your servers are not touched");
  expect(text).toMatch(/127\.0\.0\.1:\d+ is "killed" by its switch: 4 of 5 answer, quorum 3/);
  expect(text).toMatch(/127\.0\.0\.1:\d+ hangs behind its switch: 3 of 5 answer, quorum 3/);
  expect(text).toMatch(/127\.0\.0\.1:\d+ up worker-\d [\d,]+ ms/);
  expect(text).not.toContain("s3cret");
  await expect.poll(keys).toEqual(pool.servers.map(() => ["lock:somebody"]));
});

it("the demo prints no control characters from the address of a server", async () => {
  const nodes = [...pool.servers.slice(1).map(({ url }) => url), "unix:///missing/a%1b[2J.sock"];
  const terminal = captureTerminal();
  await run(["demo", "--seconds", "6", "--nodes", nodes.join(",")], terminal);
  expect(terminal.text()).toContain("a\\u001b[2J.sock does not answer");
  expect(terminal.text()).not.toContain("\u001b");
});

it("on real servers, the demo finds no proof and exits with 1 if somebody deletes the lock's keys", async () => {
  const terminal = captureTerminal();
  const flushing = setInterval(() => {
    for (const server of pool.servers) server.flush().catch(() => {});
  }, 50);
  try {
    expect(await run(args, terminal)).toBe(1);
  } finally {
    clearInterval(flushing);
  }
  expect(terminal.out.text).toMatch(/BROKEN: \d+ updates were lost under the lock/);
});

it("on real servers, the demo reports a server that dies by itself, and goes on with the others", async () => {
  const [first] = pool.servers;
  await first!.kill();
  const terminal = captureTerminal();
  expect(await run(args, terminal)).toBe(0);
  expect(terminal.out.text).toContain(`127.0.0.1:${first!.port} does not answer`);
  expect(terminal.out.text).toContain("PROVED");
  expect(terminal.out.text).not.toContain("2 of 5 answer");
});
