import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, Redlock } from "@redlatch/core";
import { type RealServer, follow as replicate, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { untilReplicated } from "../adapters/masters.ts";
import { follow, readSection, type Step } from "./manual.ts";

const STEPS = readSection("operations.md", "Restarting a server");

const readInfo = async (server: RealServer) => String(await server.command("INFO", "replication"));

/** How long a server that has been restarted takes for each stage of becoming a replica. */
interface Delays {
  /** Until it learns of the new master. Sentinel tells it after 10 to 20 seconds. */
  readonly demotionMs: number;
  /** Until the master begins to send its data. */
  readonly syncSeconds: number;
}

/**
 * A master and its replica, which persist every write. The test plays Sentinel: it promotes the other server when the
 * master stops, and later makes the old master a replica.
 */
async function startPair({ demotionMs, syncSeconds }: Delays) {
  const args = ["--repl-diskless-sync-delay", String(syncSeconds)];
  const pool = await startServers(2, { persistence: "aof-always", args });
  const ended = new AbortController();
  onTestFinished(() => {
    ended.abort();
    return pool.stop();
  });
  const [first, second] = pool.servers as [RealServer, RealServer];
  await replicate(second, first);

  let master = first;
  const send = (command: readonly string[]) => master.command(...(command as [string]));
  const startProcess = () =>
    new Redlock([{ name: "pair", send }], { ttlMs: 600_000, nodeTimeoutMs: 5_000 });
  const leases: Lease[] = [await startProcess().acquire("before the restarts")];
  await untilReplicated(first, second);

  async function stopMaster() {
    await master.kill();
    master = master === first ? second : first;
    await master.command("REPLICAOF", "NO", "ONE");
  }

  async function start(server: RealServer) {
    await server.restart();
    sleep(demotionMs, undefined, { signal: ended.signal })
      .then(() => server.command("REPLICAOF", master.host, String(master.port)))
      .catch(() => {});
  }

  /** The application goes on while the first server is down. */
  async function work() {
    leases.push(await startProcess().acquire("during the first restart"));
    await send(["SET", "customer", "data"]);
  }

  async function check() {
    const heldTwice: string[] = [];
    for (const lease of leases) {
      const rival = await startProcess().tryAcquire(lease.resources);
      if (rival && lease.isHeld()) heldTwice.push(...lease.resources);
    }
    return { heldTwice, data: await send(["GET", "customer"]) };
  }

  const restartFirst: Step[] = [
    ["Restart one server at a time, whether it is a master or a replica", () => {}],
    ["Stop the server", () => stopMaster().then(work)],
    ["Start it", () => start(first)],
  ];
  return { first, restartFirst, stopMaster, check };
}

const HARM = { heldTwice: ["during the first restart"], data: null };

it("restarting a master and its replica by the printed steps keeps their locks and data", async () => {
  const pair = await startPair({ demotionMs: 500, syncSeconds: 1 });
  const [, link] = /each replica shows `(.+?)` in `INFO replication`/.exec(STEPS) ?? [];
  const includesOldMaster = STEPS.includes("After a failover, that includes the old master");
  async function isWaitOver() {
    const info = await readInfo(pair.first);
    return info.includes("role:master") ? !includesOldMaster : info.includes(link!);
  }
  await follow(STEPS, [
    ...pair.restartFirst,
    ["Wait until each replica shows", () => expect.poll(isWaitOver).toBe(true)],
  ]);
  await pair.stopMaster();
  expect(await pair.check()).toEqual({ heldTwice: [], data: "data" });
});

it("control: stopping the new master while the link of its replica is down admits a second holder and loses data", async () => {
  const pair = await startPair({ demotionMs: 0, syncSeconds: 600 });
  await follow(STEPS, pair.restartFirst);
  await expect.poll(() => readInfo(pair.first)).toContain("master_link_status:down");
  await pair.stopMaster();
  expect(await pair.check()).toEqual(HARM);
});

it("control: stopping the new master while the old one is no replica yet admits a second holder and loses data", async () => {
  const pair = await startPair({ demotionMs: 600_000, syncSeconds: 0 });
  await follow(STEPS, pair.restartFirst);
  expect(await readInfo(pair.first)).not.toContain("master_link_status");
  await pair.stopMaster();
  expect(await pair.check()).toEqual(HARM);
});
