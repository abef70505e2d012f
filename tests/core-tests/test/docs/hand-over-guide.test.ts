import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  pollUntil,
  type RealServer,
  type ScriptProcess,
  type ServerPool,
  spawnScript,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it } from "vitest";
import { SCRIPTS } from "../../../../packages/core/test/scripts.ts";
import { buildProgram } from "./run-block.ts";

const GUIDE = "docs/guides/hand-over.md";

/** A new process takes seconds on a busy machine. */
const POLLING = { timeoutMs: 50_000, intervalMs: 20 };

let pool: ServerPool;
let clients: Redis[];
/** Somebody else, who wants the same locks. */
let other: Redlock;
const children: ScriptProcess[] = [];

beforeAll(async () => {
  // Only one, because a call does not wait for a minority, whose commands may then come in any order.
  pool = await startServers(1);
  clients = pool.servers.map(({ url }) => new Redis(url));
  other = new Redlock(
    clients.map((client) => ioredisNode(client)),
    { nodeTimeoutMs: 5_000 },
  );
  await startMonitor(pool.servers[0]!);
  // So that each is called once, by its sum.
  for (const { lua } of SCRIPTS) {
    await Promise.all(pool.servers.map((server) => server.command("SCRIPT", "LOAD", lua)));
  }
});
afterAll(async () => {
  for (const child of children) child.kill("SIGKILL");
  monitor?.destroy();
  await other?.close();
  for (const client of clients) client.disconnect();
  await pool?.stop();
});

/** Every command that the server executes, in that order, as MONITOR tells it. */
const commands: string[] = [];
let monitor: Socket;

/** A connection of its own: ioredis' monitor stumbles over commands that come while it connects. */
async function startMonitor({ host, port }: RealServer): Promise<void> {
  monitor = connect({ host, port });
  monitor.write("MONITOR\r\n");
  createInterface({ input: monitor }).on("line", (line) => commands.push(line));
  await pollUntil("the monitor listens", () => commands.length, POLLING);
}

/** The scripts that ran on a lock's key, and for whom; not those of `other`. */
async function scriptsOn(resource: string): Promise<{ who: string; what: string }[]> {
  // When this one is reported, so are all earlier ones. It also shows the connection that `other` locks over.
  const mark = `until here: ${resource}`;
  await other.inspect(mark);
  const told = () => commands.find((line) => line.includes(mark));
  const [, others] = /\[0 (\S+)\]/.exec(await pollUntil("the monitor tells", told, POLLING)) ?? [];
  return commands.flatMap((line) => {
    const [, who, script = '""', key] =
      /\[0 (\S+)\] "eval(?:sha)?" (".*?") "\d" "([^"]+)"/i.exec(line) ?? [];
    // After a slow start of the child, its extension is urgent, and sends the text of the script.
    const what = SCRIPTS.find(({ sha, lua }) => [sha, lua].includes(JSON.parse(script)))?.kind;
    return who && what && who !== others && key === `lock:${resource}` ? [{ who, what }] : [];
  });
}

/** Builds a program that forks itself with the guide's `buildInChild`. The child runs `work` in the guide's `buildReport`. */
async function buildParentAndChild(resource: string, work: string): Promise<URL> {
  const receiver = await buildProgram(GUIDE, "hand-over.ts");
  const main = `
    import { setTimeout as sleep } from "node:timers/promises";
    import { Redis } from "ioredis";
    import { Redlock } from "redlatch";
    import { ioredisNode } from "redlatch/ioredis";
    import { buildReport } from ${JSON.stringify(fileURLToPath(receiver))};

    const redis = new Redis(process.env.REDIS_URLS);
    const redlock = new Redlock([ioredisNode(redis)], { nodeTimeoutMs: 3_000 });
    if (process.send) {
      const [handle] = await once(process, "message");
      await buildReport(redlock, handle, async () => { ${work} });
    } else {
      const lease = await redlock.acquire("${resource}", { ttlMs: 15_000 });
      const built = buildInChild(import.meta.filename, lease.handOver());
      console.log("handed over");
      await built;
    }
    redis.disconnect();`;
  return buildProgram(GUIDE, "child-process.ts", (code) => code + main);
}

function run(file: URL) {
  const env = { REDIS_URLS: pool.servers.map(({ url }) => url).join(",") };
  const child = spawnScript(file, [], env);
  children.push(child);
  const said: string[] = [];
  let complaints = "";
  createInterface({ input: child.stdout }).on("line", (line) => said.push(line));
  child.stderr.on("data", (text) => (complaints += text));
  const ended = once(child, "close").then(([code]) => ({ code, complaints, said }));
  const isHeard = () => said[0] ?? (child.exitCode === null ? "" : `ended: ${complaints}`);
  return { ended, heard: () => pollUntil("it says something", isHeard, POLLING) };
}

it("the guide's hand-over to a child process leaves no gap, and only one side extends and releases", async () => {
  const { ended, heard } = run(await buildParentAndChild("report:weekly", "await sleep(6_000);"));
  expect(await heard()).toBe("handed over");
  // The giver has left its scope.
  expect(await other.tryAcquire("report:weekly")).toBeNull();
  // The child would fail if its key had expired before the release.
  expect(await ended).toEqual({ code: 0, complaints: "", said: ["handed over"] });

  const all = await scriptsOn("report:weekly");
  // An attempt whose answers come late is undone, and repeated.
  const seen = all.slice(all.findLastIndex(({ what }) => what === "acquire"));
  const giver = seen[0]?.who;
  const restored = seen.findIndex(({ what }) => what === "restore");
  const taker = seen[restored]?.who;
  expect(taker).not.toBe(giver);
  const [before, after] = [seen.slice(0, restored), seen.slice(restored + 1)];
  expect(before.map(({ who }) => who)).toEqual(before.map(() => giver));
  expect(before.map(({ what }) => what)).toEqual([
    "acquire",
    ...before.slice(1).map(() => "extend"),
  ]);
  expect(after.map(({ who }) => who)).toEqual(after.map(() => taker));
  // A release is repeated if its answer comes late.
  expect(after.map(({ what }) => what).join(" ")).toMatch(/^(extend )+release( release)*$/);
});

it("the guide's hand-over to a child process fails, and releases the lock, if the work of the child fails", async () => {
  const { ended } = run(await buildParentAndChild("report:failing", "throw 1;"));
  const complaints = expect.stringContaining("the child exited with 1");
  expect(await ended).toMatchObject({ code: 1, complaints });
  expect(await other.inspect("report:failing")).toHaveProperty("verdict", "free");
});

it("the guide's hand-over to a child process fails if only the release finds that the lock was lost", async () => {
  const { ended } = run(
    await buildParentAndChild("report:lost", 'await redis.del("lock:report:lost");'),
  );
  expect(await ended).toMatchObject({ code: 1, complaints: expect.stringContaining("LEASE_LOST") });
});
