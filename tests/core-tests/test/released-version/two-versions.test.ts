import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { RedisNode, Redlock } from "@redlatch/core";
import { getLeaseState } from "@redlatch/core/internal";
import { editText, type RealServer, startServers } from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { useBuilds } from "./build.ts";
import { BASELINE, repository } from "./releases.ts";

type Copy = typeof import("./programs/copy.ts");

const { version } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8"));
const builds = useBuilds();

const load = (file: string): Promise<Copy> => import(pathToFileURL(file).href);

/** Loads another copy of today's code, which says that it has this version. */
function loadAs(otherVersion: string): Promise<Copy> {
  const original = builds.program("current", "copy");
  const file = join(dirname(original), `copy-${otherVersion}.mjs`);
  const code = readFileSync(original, "utf8");
  writeFileSync(file, editText(code, [`VERSION = "${version}"`, `VERSION = "${otherVersion}"`]));
  return load(file);
}

const current = await load(builds.program("current", "copy"));
const sameVersion = await loadAs(version);
const later = await loadAs("99.0.0");
const baseline = await load(builds.program(BASELINE, "copy"));
/** The objects of this release do not name their version. */
const unversioned = await load(builds.program("moved-tombstones", "copy"));

const work = (): void => {};
const OWNER = { owner: "ann", ttlMs: 1_000 };

/** One use of each export that takes a Redlock. */
const FEATURES: Record<string, (copy: Copy, redlock: Redlock) => unknown> = {
  Semaphore: (copy, redlock) => new copy.Semaphore(redlock, "a", 1),
  ReadWriteLock: (copy, redlock) => new copy.ReadWriteLock(redlock, "a"),
  Election: (copy, redlock) => new copy.Election(redlock, "a"),
  once: (copy, redlock) => copy.once(redlock, "a", { keepMs: 1_000 }, work),
  forget: (copy, redlock) => copy.forget(redlock, "a"),
  runScheduled: (copy, redlock) => copy.runScheduled(redlock, "a", "1", work),
  tryAcquireOrExtendByOwner: (copy, redlock) => copy.tryAcquireOrExtendByOwner(redlock, "a", OWNER),
  extendByOwner: (copy, redlock) => copy.extendByOwner(redlock, "a", OWNER),
  releaseByOwner: (copy, redlock) => copy.releaseByOwner(redlock, "a", OWNER),
  reentrant: (copy, redlock) => copy.reentrant(redlock),
};

const lazily = (get: () => Redlock): Redlock =>
  new Proxy({} as Redlock, { get: (_, name) => Reflect.get(get(), name) });

const refusal = (text: string | RegExp) => ({
  name: "TypeError",
  message: expect.stringMatching(text),
});

describe.each(Object.entries(FEATURES))("%s", (name, use) => {
  /** Resolves with the error, and checks that nothing was sent. */
  async function refuse(copy: Copy, owner: Copy, wrap = (redlock: Redlock) => redlock) {
    const send = vi.fn();
    const redlock = wrap(new owner.Redlock([{ name: "unused", send }]));
    const error = await (async () => use(copy, redlock))().catch((thrown) => thrown);
    expect(send).not.toHaveBeenCalled();
    return error;
  }

  it(`${name} refuses the Redlock of another version, and names both versions and the fix`, async () => {
    expect(await refuse(current, later)).toMatchObject(
      refusal(`version 99.0.0 of Redlatch, but version ${version} .* install a single version`),
    );
  });

  it(`${name} refuses the Redlock of ${BASELINE}, also behind a Proxy`, async () => {
    const expected = refusal(`this Redlock comes from version ${BASELINE} of Redlatch`);
    expect(await refuse(current, baseline)).toMatchObject(expected);
    expect(await refuse(current, baseline, (redlock) => lazily(() => redlock))).toMatchObject(
      expected,
    );
  });

  it(`${name} of ${BASELINE} refuses this version's Redlock, and names both versions`, async () => {
    expect(await refuse(baseline, current)).toMatchObject(
      refusal(`version ${version} of Redlatch, but version ${BASELINE}`),
    );
  });

  it(`${name} accepts the Redlock of another copy of its version, also behind a Proxy`, async () => {
    await using redlock = new sameVersion.Redlock([memoryNode()]);
    for (const given of [redlock, lazily(() => redlock)])
      await expect((async () => void (await use(current, given)))()).resolves.toBeUndefined();
  });
});

it("a semaphore refuses a Redlock that does not name its version", () => {
  const redlock = new unversioned.Redlock([memoryNode()]);
  for (const given of [redlock, lazily(() => redlock)])
    expect(() => new current.Semaphore(given, "a", 1)).toThrow("comes from an earlier version");
});

it("a semaphore refuses a Proxy that has begun to forward to another version", async () => {
  let redlock = new current.Redlock([memoryNode()]);
  const semaphore = new current.Semaphore(
    lazily(() => redlock),
    "a",
    1,
  );
  redlock = new later.Redlock([memoryNode()]);
  await expect(semaphore.using(work)).rejects.toMatchObject(refusal("version 99.0.0"));
});

it.each([
  ["an earlier version", unversioned],
  [`version ${BASELINE}`, baseline],
  ["version 99.0.0", later],
])("our packages refuse the inside of a lease from %s", async (origin, copy) => {
  await new copy.Redlock([memoryNode()]).using("a", (lease) => {
    expect(() => getLeaseState(lease)).toThrow(`this lease comes from ${origin} of Redlatch`);
  });
});

describe("on one client", () => {
  let server: RealServer;

  beforeAll(async () => {
    const { servers, stop } = await startServers(1);
    server = servers[0]!;
    return stop;
  });
  beforeEach(() => server.flush());

  /** Each connects a client, and returns a function that makes its node with the adapter of a copy. */
  const DRIVERS: Record<string, (name: string) => Promise<(copy: Copy) => RedisNode>> = {
    async ioredis(connectionName) {
      const client = new Redis(server.url, { connectionName });
      onTestFinished(() => client.disconnect());
      await client.ping();
      return (copy) => copy.ioredisNode(client);
    },
    async "node-redis"(name) {
      const client = await createClient({ url: server.url, name }).connect();
      onTestFinished(() => client.destroy());
      return (copy) => copy.nodeRedisNode(client);
    },
  };

  const OTHERS = [
    ["moved-tombstones", unversioned, 2],
    [BASELINE, baseline, 2],
    ["a later version", later, 2],
    ["another copy of this version", sameVersion, 1],
  ] as const;

  describe.each(Object.entries(DRIVERS))("%s", (driver, connect) => {
    it.each(OTHERS)(
      `a Redlock and one of %s exclude each other on one ${driver} client, with a connection for each version`,
      async (label, other, connections) => {
        const name = `${driver}-${label.replaceAll(" ", "-")}`;
        const createNode = await connect(name);
        await using first = new current.Redlock([createNode(current)], { nodeTimeoutMs: 5_000 });
        await using second = new other.Redlock([createNode(other)], { nodeTimeoutMs: 5_000 });

        for (const [holder, rival] of [
          [first, second],
          [second, first],
        ] as const) {
          expect(await holder.using("a", () => rival.tryAcquire("a"))).toBe(null);
        }

        const clients = String(await server.command("CLIENT", "LIST")).split("\n");
        // One is the client's own connection.
        expect(clients.filter((line) => line.includes(name))).toHaveLength(1 + connections);
      },
    );
  });
});
