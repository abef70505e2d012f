import {
  forget,
  type Lease,
  once,
  ReadWriteLock,
  type RedisNode,
  Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import { spawnScript } from "@redlatch/test-servers";
import { type MemoryNode, memoryNode, type VirtualClock, virtualClock } from "@redlatch/testing";
import { describe, expect, it } from "vitest";
import { pause } from "../recording-node.ts";
import { type Watched, watched } from "../watched.ts";

const TTL_MS = 3_000;
const NODE_TIMEOUT_MS = 100;
const OPTIONS: RedlockOptions = { ttlMs: TTL_MS, nodeTimeoutMs: NODE_TIMEOUT_MS, waitMs: 300 };

/** A process without sockets. It holds the lock "a", which the third node has never granted. */
interface Scene {
  readonly clock: VirtualClock;
  readonly servers: readonly [MemoryNode, MemoryNode, MemoryNode];
  readonly nodes: readonly RedisNode[];
  readonly redlock: Redlock;
  readonly lease: Lease;
}

async function createScene(): Promise<Scene> {
  const clock = virtualClock();
  const start = (name: string): MemoryNode => memoryNode({ name, clock });
  const servers = [start("first"), start("second"), start("third")] as const;
  // A command on its way does not keep the process alive.
  const nodes = servers.map(
    (server): RedisNode => ({
      name: server.name,
      send: (command) => pause(clock, 5).then(() => server.send(command)),
    }),
  );
  const redlock = new Redlock(nodes, { ...OPTIONS, clock });
  servers[2].execute(["SET", "lock:a", "rival", "PX", "60000"]);
  const lease = await clock.runUntil(redlock.acquire("a"));
  await clock.advance(NODE_TIMEOUT_MS);
  return { clock, servers, nodes, redlock, lease };
}

/** Runs timers while one of them keeps the process alive. Fails unless the process ends, and soon after the call. */
async function runUntilExit(
  clock: VirtualClock,
  call: Promise<unknown>,
): Promise<Watched<unknown>> {
  const seen = watched(clock, call);
  const endMs = clock.now + 10 * TTL_MS;
  for (await clock.settle(); clock.foregroundTimers > 0; await clock.settle()) {
    if (!clock.runNext() || clock.now > endMs) throw new Error("the process does not end");
  }
  expect(seen.state).not.toBe("pending");
  expect(clock.now - (seen.atMs as number)).toBeLessThan(3 * NODE_TIMEOUT_MS);
  return seen;
}

const FAULTS: Readonly<Record<string, (scene: Scene) => unknown>> = {
  "all nodes hang": ({ servers }) => {
    for (const server of servers) server.hang();
  },
  "all nodes are down": ({ servers }) => {
    for (const server of servers) server.kill();
  },
  "one node is down and another has a rival's key": ({ servers }) => servers[0].kill(),
  "one node is suspected and another hangs": async ({ clock, servers, redlock }) => {
    servers[0].hang();
    for (let cycle = 0; cycle < 4; cycle++) {
      await clock.runUntil(redlock.using("warm-up", () => {}));
      await clock.advance(NODE_TIMEOUT_MS + 1);
    }
    servers[1].hang();
  },
};

const CALLS: Readonly<Record<string, (scene: Scene) => Promise<unknown>>> = {
  acquire: ({ redlock }) => redlock.acquire("b"),
  "acquire behind a holder": ({ redlock }) => redlock.acquire("a").catch(() => {}),
  "acquire that compares node lists": ({ clock, nodes }) =>
    new Redlock(nodes, { ...OPTIONS, clock, onNodeListMismatch: "refuse" }).acquire("b"),
  tryAcquire: ({ redlock }) => redlock.tryAcquire("b"),
  "using with fencing": ({ redlock }) => redlock.using("b", { fencing: true }, () => {}),
  "a semaphore": ({ redlock }) => new Semaphore(redlock, "api", 2).using(() => {}),
  "a reader": ({ redlock }) => new ReadWriteLock(redlock, "b").read.using(() => {}),
  extend: ({ lease }) => lease.extend(),
  release: ({ lease }) => lease.release(),
  restore: ({ redlock, lease }) => redlock.restore(lease.handOver()),
  inspect: ({ redlock }) => redlock.inspect("a"),
  forceRelease: ({ redlock }) => redlock.forceRelease("a"),
  close: ({ redlock, lease }) => Promise.all([lease.release(), redlock.close()]),
  once: ({ redlock }) => once(redlock, "job", { keepMs: 100 }, () => 1),
  forget: ({ redlock }) => forget(redlock, "job"),
};

it.each(Object.entries(CALLS))(
  "a process without sockets gets the result of %s, and then ends soon",
  async (_, call) => {
    const scene = await createScene();
    expect((await runUntilExit(scene.clock, call(scene))).error).toBeUndefined();
  },
);

describe.each(Object.entries(FAULTS))("if %s", (_, applyFault) => {
  it.each(Object.entries(CALLS))(
    "a process without sockets outlives its call of %s, and then ends soon",
    async (_, call) => {
      const scene = await createScene();
      await applyFault(scene);
      await runUntilExit(scene.clock, call(scene));
    },
  );
});

it("the early repair of an automatic extension keeps a process alive only for a call of extend behind it", async () => {
  const { clock, servers, lease } = await createScene();
  servers[0].kill();
  await clock.advanceTo(TTL_MS / 3 + NODE_TIMEOUT_MS / 2);
  expect(clock.foregroundTimers).toBe(0);
  await runUntilExit(clock, lease.extend());
});

it("a script with memory nodes gets the answer to an extension that has to repair keys, and then ends", async () => {
  const child = spawnScript(new URL("../fixtures/extend-after-repair.ts", import.meta.url));
  let output = "";
  child.stdout.on("data", (data) => {
    output += data;
  });
  const code = await new Promise((resolve) => child.once("close", resolve));
  expect({ code, output }).toEqual({ code: 0, output: "QUORUM_UNREACHABLE\n" });
});
