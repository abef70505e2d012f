import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePort, requireProgram } from "@redlatch/test-servers";
import { beforeAll, expect, inject, it } from "vitest";
import { useProjects } from "../../src/projects.ts";
import { readJson, repository } from "../../src/repository.ts";
import { run } from "../../src/run.ts";

// Runs the newest Jest without any configuration. It is the reason for the CommonJS builds.

const { server, createFolder } = useProjects();

/** The modules that need no other package. */
const MODULES = Object.keys(readJson(repository, "package.json").exports)
  .filter((path) => !/nestjs|opentelemetry/.test(path))
  .map((path) => `redlatch${path.slice(1)}`);

const FILES = {
  "memory.test.js": `
    const { once, Redlock } = require("redlatch");
    const { reentrant } = require("redlatch/reentrant");
    const { memoryNode } = require("redlatch/testing");

    test.each(${JSON.stringify(MODULES)})("%s loads", (name) => void require(name));

    test("a call waits for a busy lock on fake timers", async () => {
      jest.useFakeTimers();
      const nodes = [memoryNode()];
      const work = () => new Promise((resolve) => setTimeout(resolve, 500, "done"));
      const calls = [1, 2].map(() => new Redlock(nodes).using("a", { owner: "Zürich" }, work));
      await jest.advanceTimersByTimeAsync(5_000);
      expect(await Promise.all(calls)).toEqual(["done", "done"]);
      jest.useRealTimers();
    });

    test("nested calls and once work", async () => {
      const redlock = new Redlock([memoryNode()]);
      const locks = reentrant(redlock);
      const { signal } = new AbortController();
      const nest = () => Promise.all([1, 2].map((id) => locks.using("a", { signal }, () => id)));
      expect(await locks.using("a", nest)).toEqual([1, 2]);
      await once(redlock, "b", { keepMs: 60_000 }, () => 1);
      expect(await once(redlock, "b", { keepMs: 60_000 }, () => 2)).toEqual({ ran: false, value: 1 });
    });`,
  "server.test.js": `
    const { Redis } = require("ioredis");
    const { Redlock } = require("redlatch");
    const { ioredisNode } = require("redlatch/ioredis");

    test("a lock is taken on a server", async () => {
      const redis = new Redis(process.env.REDIS_URL);
      try {
        const redlock = new Redlock([ioredisNode(redis)]);
        expect(await redlock.using("a", () => redis.exists("lock:a"))).toBe(1);
      } finally {
        redis.disconnect();
      }
    }, 60_000);`,
  // It starts the server itself, because Jest takes longer to start than a server stays young.
  "new-server.test.js": `
    const { spawn } = require("node:child_process");
    const { Redis } = require("ioredis");
    const { Redlock } = require("redlatch");
    const { ioredisNode } = require("redlatch/ioredis");

    test("a try waits for a new server on fake timers", async () => {
      const { PORT, SERVER } = process.env;
      const startMs = Date.now();
      const server = spawn(SERVER, ["--bind", "127.0.0.1", "--port", PORT, "--save", ""]);
      await new Promise((resolve) => server.stdout.on("data", (text) => /Ready to accept/.test(text) && resolve()));
      const redis = new Redis(Number(PORT), "127.0.0.1");
      try {
        jest.useFakeTimers({ doNotFake: ["nextTick"] });
        const { value } = await new Redlock([ioredisNode(redis)]).tryUsing("a", () => jest.getRealSystemTime());
        expect(value - startMs).toBeGreaterThan(500);
      } finally {
        jest.useRealTimers();
        redis.disconnect();
        server.kill();
      }
    }, 60_000);`,
  "control.test.js": `
    test("the ES module loads", () => void require("./node_modules/redlatch/dist/index.js"));`,
};

let project: string;

beforeAll(async () => {
  project = createFolder();
  writeFileSync(join(project, "package.json"), "{}");
  for (const [name, code] of Object.entries(FILES)) writeFileSync(join(project, name), code);
  const packages = [inject("archive"), "ioredis", "jest", "jest-environment-jsdom"];
  await run(project, "npm", ["install", ...packages]);
});

const runJest = (...args: string[]) =>
  run(project, "node_modules/.bin/jest", ["--json", ...args], { REDIS_URL: server().url });

it.each(["node", "jsdom"])("plain Jest takes locks in its environment %s", async (environment) => {
  const report = await runJest(`--env=${environment}`, "memory.test.js", "/server.test.js");
  expect(JSON.parse(report)).toMatchObject({ success: true, numPassedTestSuites: 2 });
});

it.each(["node", "jsdom"])(
  "in Jest's environment %s, a first lock on a new server does not need the fake timers to advance",
  async (environment) => {
    const env = { PORT: `${await freePort()}`, SERVER: requireProgram("redis-server") };
    const args = ["--json", `--env=${environment}`, "new-server.test.js"];
    const report = await run(project, "node_modules/.bin/jest", args, env);
    expect(JSON.parse(report)).toMatchObject({ success: true, numPassedTests: 1 });
  },
);

it("control: plain Jest cannot require an ES module, so the CommonJS builds are still needed", async () => {
  await expect(runJest("control.test.js")).rejects.toThrow(
    /Must use import to load ES Module|Unexpected token 'export'/,
  );
});
