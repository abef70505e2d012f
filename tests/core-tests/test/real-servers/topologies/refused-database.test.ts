import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  type RealServer,
  requireProgram,
  type ServerPool,
  startCluster,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { closing, drivers } from "../../../../../packages/ioredis/test/drivers.ts";
import { iovalkey } from "../../../../../packages/ioredis/test/iovalkey.ts";
import { collectWarnings } from "../../adapters/clients.ts";

const USERS = { all: [], "no-select": ["-select"], "only-0": ["db=0"], "only-2": ["db=2"] };

let valkey: ServerPool;
let redis: ServerPool;

beforeAll(async () => {
  [valkey, redis] = await Promise.all([
    startCluster(2, { program: requireProgram("valkey"), args: ["--cluster-databases", "4"] }),
    startCluster(1, { program: requireProgram("redis-8") }),
  ]);
  for (const server of valkey.servers)
    for (const [name, rules] of Object.entries(USERS))
      await server.command("ACL", "SETUSER", name, "on", ">s3cret", "~*", "&*", "+@all", ...rules);
});

afterAll(() => Promise.all([valkey.stop(), redis.stop()]));

const asUser = (username: string, db: number) => ({ username, password: "s3cret", db });

describe.each([...drivers, { driver: "iovalkey", ...iovalkey }])("$driver", ({ Cluster }) => {
  function open({ host, port }: Pick<RealServer, "host" | "port">, redisOptions: object) {
    const client = closing(new Cluster([{ host, port }], { redisOptions }));
    const redlock = new Redlock([ioredisNode(client)], { nodeTimeoutMs: 3_000 });
    // A lost connection would add a warning.
    redlock.on("nodeFailed", () => {});
    onTestFinished(() => redlock.close());
    return redlock;
  }

  /** Holds a lock on each master of Valkey, and lists the keys of those that are in database 0. */
  const lockOnBothMasters = (redlock: Redlock) =>
    redlock.using("a", () =>
      redlock.using("b", () =>
        Promise.all(valkey.servers.map((server) => server.command("KEYS", "lock:?"))).then((keys) =>
          keys.flat(),
        ),
      ),
    );

  it.each([
    ["no-select", 2, /'select' command\)/],
    ["only-0", 2, /\(No permissions to access database\)/],
    ["all", 4, /\(DB index is out of range\)/],
  ])(
    "a Cluster that refuses the user %s database %i gets no lock",
    async (username, db, refusal) => {
      for (const enableReadyCheck of [true, false]) {
        const redlock = open(valkey.servers[0]!, { ...asUser(username, db), enableReadyCheck });
        for (const resource of ["a", "b"]) {
          const error = await redlock.acquire(resource).catch((error) => error);
          expect(error).toBeInstanceOf(TypeError);
          expect(error.message).toMatch(refusal);
          expect(error.message).toContain(`gets no lock: it cannot select database ${db}`);
          expect(error.message).toMatch(
            /leaves the locks.*allow the user \+select.* stop all processes/,
          );
          expect(error.message).not.toContain("s3cret");
        }
      }
      for (const server of valkey.servers)
        await expect.poll(() => server.command("KEYS", "lock:?")).toEqual([]);
    },
  );

  it.each([
    ["all", 2, 0],
    ["only-2", 2, 0],
    ["no-select", 0, 2],
  ])(
    "a Cluster that gives the user %s database %i causes no warning",
    async (username, db, in0) => {
      const warnings = collectWarnings();
      const redlock = open(valkey.servers[0]!, asUser(username, db));
      expect(await lockOnBothMasters(redlock)).toHaveLength(in0);
      expect(warnings).toEqual([]);
    },
  );

  it("a Cluster of Redis, which has no databases, causes no warning", async () => {
    const warnings = collectWarnings();
    const server = redis.servers[0]!;
    const redlock = open(server, { db: 2 });
    expect(await redlock.using("a", () => server.command("EXISTS", "lock:a"))).toBe(1);
    expect(warnings).toEqual([]);
  });

  it("a wrong password is not taken for a refused database", async () => {
    const warnings = collectWarnings();
    const redlock = open(valkey.servers[0]!, { ...asUser("all", 2), password: "wrong" });
    await expect(redlock.tryAcquire("a")).rejects.toThrow("WRONGPASS");
    expect(warnings).toEqual([]);
  });
});
