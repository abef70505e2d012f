import { type RealServer, follow as replicate, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { follow, readSection } from "./manual.ts";

const STEPS = readSection("operations.md", "Restarting a server");

/** A replica with persistence whose link has just come up. It needs `savingMs` to write the lock to its AOF. */
async function startReplica(savingMs: number): Promise<RealServer> {
  const pool = await startServers(2, { persistence: "aof-always" });
  onTestFinished(() => pool.stop());
  const [master, replica] = pool.servers as [RealServer, RealServer];
  await master.command("SET", "lock:job", "holder", "PX", "600000");
  await replica.command("CONFIG", "SET", "rdb-key-save-delay", String(savingMs * 1_000));
  await replicate(replica, master);
  return replica;
}

/** Redis takes the same steps at SIGTERM. A server that stops closes the connection without an answer. */
const shutDown = (server: RealServer) => server.command("SHUTDOWN").catch(String);

/** Kills what is left of the server, as a service manager does, and reads the lock from its disk. */
async function readLockAfterRestart(server: RealServer): Promise<unknown> {
  await server.kill();
  await server.restart();
  return server.command("GET", "lock:job");
}

it("after the printed wait, a replica with persistence stops, and comes back with its locks", async () => {
  const replica = await startReplica(1_000);
  const fields = STEPS.match(/aof_\w+:\d/g) ?? [];
  async function isWaitOver() {
    const info = String(await replica.command("INFO", "persistence"));
    return fields.every((field) => info.includes(field));
  }
  await follow(STEPS, [["With persistence, also wait", () => expect.poll(isWaitOver).toBe(true)]]);
  expect(await shutDown(replica)).not.toContain("Errors trying to SHUTDOWN");
  expect(await readLockAfterRestart(replica)).toBe("holder");
});

it("control: a replica whose link has only just come up refuses to stop, and loses its locks if it is killed", async () => {
  const replica = await startReplica(10_000);
  expect(await shutDown(replica)).toContain("Errors trying to SHUTDOWN");
  expect(await readLockAfterRestart(replica)).toBeNull();
});
