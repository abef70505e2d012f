import { isRedlockError, type RedisNode, type Redlock, type RedlockEvents } from "@redlatch/core";
import { pollUntil, type RealServer, type ServerOptions } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { findScriptKind } from "../../../../../packages/core/test/scripts.ts";
import { allAdapters } from "../harness/adapters.ts";
import { Testbed } from "../harness/testbed.ts";
import { wrapped } from "../harness/wrapped-node.ts";

interface Fault {
  readonly reply: string;
  readonly options?: ServerOptions;
  /** Makes the server give the reply. */
  spoil?(server: RealServer): Promise<unknown>;
}

async function untilPingFails(server: RealServer, code: string): Promise<void> {
  const ping = () => server.command("PING").then(String, String);
  await pollUntil(`${server.name} answers ${code}`, async () => (await ping()).includes(code));
}

/** Enough keys, loaded so slowly that it lasts for the whole test. */
async function loadSlowly(server: RealServer): Promise<void> {
  // In batches, so that a busy machine answers each within the time limit of `command`.
  for (let batch = 0; batch < 10; batch++)
    await server.command("DEBUG", "POPULATE", "3000", `key${batch}`);
  await server.command("CONFIG", "SET", "key-load-delay", "1000");
  server.command("DEBUG", "RELOAD").catch(() => {});
  await untilPingFails(server, "LOADING");
}

/** Makes it a replica of itself, so that it asks nobody else for data. */
async function replicateItself(server: RealServer): Promise<void> {
  // The address outside may be that of a container or a gateway.
  const [, port] = (await server.command("CONFIG", "GET", "port")) as [string, string];
  await server.command("REPLICAOF", "127.0.0.1", port);
}

/** Lets a snapshot fail, because no file can have the name of its own folder. */
async function failToSave(server: RealServer): Promise<void> {
  await server.command("CONFIG", "SET", "save", "3600 1", "dbfilename", ".");
  await server.command("BGSAVE");
  await untilPingFails(server, "MISCONF");
}

/** Starts a script that lasts for the whole test. */
async function runLongScript(server: RealServer): Promise<void> {
  await server.command("CONFIG", "SET", "lua-time-limit", "1");
  const script =
    "local stop = redis.call('TIME')[1] + 30 repeat until redis.call('TIME')[1] + 0 > stop";
  server.command("EVAL", script, "0").catch(() => {});
  await untilPingFails(server, "BUSY");
}

/** The errors that Redis gives before a script can write. */
const REJECTIONS: readonly Fault[] = [
  {
    reply: "NOREPLICAS",
    spoil: (server) => server.command("CONFIG", "SET", "min-replicas-to-write", "1"),
  },
  { reply: "MISCONF", options: { args: ["--enable-protected-configs", "yes"] }, spoil: failToSave },
  { reply: "BUSY", spoil: runLongScript },
  { reply: "READONLY", spoil: replicateItself },
  { reply: "OOM", spoil: (server) => server.command("CONFIG", "SET", "maxmemory", "1") },
  { reply: "NOAUTH", options: { password: "secret" } },
  { reply: "CLUSTERDOWN", options: { cluster: true } },
  {
    reply: "LOADING",
    options: {
      args: [
        ...["--enable-debug-command", "yes", "--loading-process-events-interval-bytes", "1024"],
        ...["--rdbcompression", "no"],
      ],
    },
    spoil: loadSlowly,
  },
];

const FAULTS: readonly Fault[] = [
  { reply: "WRONGTYPE", spoil: (server) => server.command("LPUSH", "lock:{a}1", "1") },
  // Several servers that run a long script would take the whole machine.
  ...REJECTIONS.filter(({ reply }) => reply !== "BUSY"),
];

/** Every server answers, so no timeout has to be reached. */
const PATIENT = { ttlMs: 30_000, nodeTimeoutMs: 10_000 };

const fullText = (error: unknown): string =>
  error instanceof Error ? `${error.message} ${fullText(error.cause)}` : String(error);

for (const harness of allAdapters(10_000)) {
  describe(`error replies (${harness.title})`, () => {
    const bed = new Testbed(harness);

    /** As many spoilt servers as asked for, the rest healthy. The URL never has the password. */
    async function redlockWith(spoilt: number, fault: Fault): Promise<Redlock> {
      const healthy = await bed.connectedNodes(bed.servers.slice(spoilt));
      return bed.redlock([...(await startSpoilt(spoilt, fault)), ...healthy], PATIENT);
    }

    async function startSpoilt(count: number, { options, spoil }: Fault): Promise<RedisNode[]> {
      const { servers } = await bed.startMore(count, options);
      const urls = servers.map(({ host, port }) => ({ url: `redis://${host}:${port}` }));
      // Connected before the fault, where a driver can be.
      const nodes =
        options?.password || options?.cluster ? bed.nodes(urls) : await bed.connectedNodes(urls);
      await Promise.all(servers.map((server) => spoil?.(server)));
      return nodes;
    }

    it.each(REJECTIONS)(
      "an attempt that the server rejects with $reply is not undone",
      async (fault) => {
        const [node] = await startSpoilt(1, fault);
        const kinds = new Set();
        const recording = wrapped(node!, (send, command) => {
          kinds.add(findScriptKind(command));
          return send();
        });
        const redlock = bed.redlock([recording], PATIENT);
        await expect(redlock.tryAcquire("a")).rejects.toThrow(fault.reply);
        await redlock.close();
        expect([...kinds]).toEqual(["acquire"]);
      },
    );

    describe.each(FAULTS)("$reply", (fault) => {
      it("the error reply is a failed vote with that cause, and a minority of such nodes blocks nobody", async () => {
        const redlock = await redlockWith(2, fault);
        const failed: RedlockEvents["nodeFailed"][] = [];
        redlock.on("nodeFailed", (event) => failed.push(event));
        const lease = await redlock.acquire("{a}1", { waitMs: 0 });
        await pollUntil("every node has voted", () => lease.votes.length === 5, {
          timeoutMs: PATIENT.nodeTimeoutMs,
        });
        expect(lease.votes.map(({ outcome }) => outcome).sort()).toEqual([
          ...["failed", "failed"],
          ...["granted", "granted", "granted"],
        ]);
        expect(await lease.release()).toBe("released");
        for (const { cause } of failed) expect(fullText(cause)).toContain(fault.reply);
        expect(failed.length).toBeGreaterThanOrEqual(2);
        await bed.expectNothingLeft();
      });

      it("the error reply makes the quorum unreachable if a majority gives it, and the error names each cause", async () => {
        const redlock = await redlockWith(3, fault);
        const error = await redlock.acquire("{a}1", { waitMs: 0 }).catch((reason) => reason);
        expect(isRedlockError(error, "QUORUM_UNREACHABLE")).toBe(true);
        const causes = error.votes.flatMap((vote: { cause?: Error }) => vote.cause ?? []);
        expect(causes).toHaveLength(3);
        for (const cause of causes) expect(fullText(cause)).toContain(fault.reply);
        await bed.expectNothingLeft();
      });
    });

    it("a CROSSSLOT error is a failed vote whose message explains hash tags", async () => {
      const takeAllSlots = (server: RealServer) =>
        pollUntil("the cluster is up", async () => {
          await server.command("CLUSTER", "ADDSLOTSRANGE", "0", "16383").catch(() => {});
          return String(await server.command("CLUSTER", "INFO")).includes("cluster_state:ok");
        });
      const { servers } = await bed.startMore(3, { cluster: true });
      await Promise.all(servers.map(takeAllSlots));
      const healthy = await bed.connectedNodes(bed.servers.slice(3));
      const redlock = bed.redlock([...(await bed.connectedNodes(servers)), ...healthy], PATIENT);
      const error = await redlock.acquire(["a", "b"], { waitMs: 0 }).catch((reason) => reason);
      expect(isRedlockError(error, "QUORUM_UNREACHABLE")).toBe(true);
      expect(error.message).toMatch(/CROSSSLOT.*hash tag/);
      const lease = await redlock.acquire(["{a}1", "{a}2"], { waitMs: 0 });
      expect(await lease.release()).toBe("released");
      await bed.expectNothingLeft();
    });

    it.each(["+@all -publish", "+@all resetchannels"])(
      "a release counts as released even if PUBLISH is forbidden: %s",
      async (rules) => {
        for (const server of bed.servers) {
          await server.command("ACL", "SETUSER", "app", "on", ">pw", "~*", ...rules.split(" "));
        }
        const endpoints = bed.servers.map(({ host, port }) => ({
          url: `redis://app:pw@${host}:${port}`,
        }));
        const redlock = bed.redlock(await bed.connectedNodes(endpoints), PATIENT);
        const failed: unknown[] = [];
        redlock.on("nodeFailed", (event) => failed.push(event));
        const lease = await redlock.acquire("a");
        await lease.extend();
        expect(await lease.release()).toBe("released");
        await bed.expectNothingLeft();
        expect(failed).toEqual([]);
      },
    );
  });
}
