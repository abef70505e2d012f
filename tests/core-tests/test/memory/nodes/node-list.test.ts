import { type Clock, Election, type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { expect, it, onTestFinished, vi } from "vitest";
import { type Fault, lost, refused } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const KEY = "node-list:lock:";
const denied: Fault = () => Promise.reject(new Error("NOPERM No permissions to access a key"));

const MISMATCH = { message: expect.stringContaining("other clients use") };
const ignoreRefusal = (error: unknown) => expect(error).toMatchObject(MISMATCH);

/** A client of some of the nodes, which are numbered from 1. */
function createClient(
  setup: TestSetup,
  list: readonly number[],
  options: RedlockOptions = {},
  nameOf = ({ name }: RedisNode) => name,
) {
  const nodes = list.map((number) => {
    const node = setup.node(number - 1);
    return { name: nameOf(node), send: node.send };
  });
  const redlock = new Redlock(nodes, { clock: setup.clock, ...options });
  return { redlock, mismatches: heard(redlock, "nodeListMismatch") };
}

/** Asks for a lock with each client, and returns of how many mismatches they were told. */
async function useEach(setup: TestSetup, clients: readonly ReturnType<typeof createClient>[]) {
  for (const { redlock } of clients) {
    await setup.run(redlock.using("a", () => {}).catch(ignoreRefusal));
    await setup.clock.settle();
  }
  return clients.map(({ mismatches }) => mismatches.length);
}

it("a client is told of others whose nodes do not exclude it, at its first lock", async () => {
  const setup = createSetup(5);
  const first = createClient(setup, [1, 2, 3]);
  const second = createClient(setup, [3, 4, 5]);
  expect(await useEach(setup, [first, second, second, first])).toEqual([0, 1, 1, 0]);
  expect(second.mismatches[0]?.error.message).toBe(
    `other clients use node-1, node-2, node-3, or did so earlier. This client has a different list of Redis servers, so both could hold the same lock. Give all clients the same list. If no client uses the other list any more, and its locks have expired, run the Redis command DEL "${KEY}" on node-3`,
  );
  // Each further client is told, too.
  expect(await useEach(setup, [createClient(setup, [5, 4, 3])])).toEqual([1]);
});

it("with warn, a mismatch is printed once if nobody listens, also with a Redlock for each request", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const setup = createSetup(5);
  // With the usual prefix, an earlier file in this worker may have printed the same text.
  const keyPrefix = "printed:";
  await useEach(setup, [createClient(setup, [1, 2, 3], { keyPrefix })]);
  for (let request = 0; request < 3; request++) {
    const redlock = new Redlock(setup.nodes.slice(2), {
      clock: setup.clock,
      keyPrefix,
      onNodeListMismatch: "warn",
    });
    await setup.run(redlock.using("a", () => {}));
  }
  await setup.clock.settle();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/^\[redlatch\] other clients use/)]]);
  warn.mockRestore();
});

it.each([
  ["the same nodes in another order", [1, 2, 3], [3, 1, 2], 0],
  ["one node more", [1, 2, 3], [1, 2, 3, 4], 0],
  ["one node more than one", [1], [1, 2], 0],
  ["two nodes more", [1, 2, 3], [1, 2, 3, 4, 5], 1],
  ["one server and three", [1], [1, 2, 3], 1],
  ["another node in place of one", [1, 2, 3], [1, 2, 4], 1],
  ["another node in place of one of five", [1, 2, 3, 4, 5], [1, 2, 3, 4, 6], 1],
  ["no common node, which is not found", [1, 2, 3], [4, 5, 6], 0],
])("two lists of nodes are compared: %s", async (_, one, other, expected) => {
  for (const [before, after] of [
    [one, other],
    [other, one],
  ] as const) {
    const setup = createSetup(6);
    const clients = [createClient(setup, before), createClient(setup, after)];
    expect(await useEach(setup, clients)).toEqual([0, expected]);
  }
});

it("nodes can be added one after the other without a warning", async () => {
  const setup = createSetup(5);
  const lists = [
    [1, 2, 3],
    [1, 2, 3, 4],
    [1, 2, 3, 4, 5],
  ];
  const clients = lists.map((list) => createClient(setup, list));
  expect(await useEach(setup, clients)).toEqual([0, 0, 0]);
});

it("clients may call the same servers by other names, also while one is away", async () => {
  const setup = createSetup(3);
  const renamed = () => createClient(setup, [1, 2, 3], {}, ({ name }) => `other-${name}`);
  expect(await useEach(setup, [createClient(setup, [1, 2, 3]), renamed()])).toEqual([0, 0]);
  setup.node(1).listFault = refused;
  expect(await useEach(setup, [renamed()])).toEqual([0]);
  expect(setup.values(KEY)).toEqual(Array(3).fill("node-1\nnode-2\nnode-3"));
});

it("a name with the default port is the same without it, also if its server has lost its data", async () => {
  const setup = createSetup(3);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  setup.node(0).memory.flush();
  const addPort = ({ name }: { name: string }) => (name === "node-1" ? "node-1:6379" : name);
  expect(await useEach(setup, [createClient(setup, [1, 2, 3], {}, addPort)])).toEqual([0]);
});

it("other names cause no warning after servers have lost their data, or if both names were stored at the same moment", async () => {
  const setup = createSetup(3);
  const clients = [
    () => createClient(setup, [1, 2, 3]),
    () => createClient(setup, [1, 2, 3], {}, ({ name }) => `other-${name}`),
  ];
  const [names, otherNames] = [
    "node-1\nnode-2\nnode-3",
    "other-node-1\nother-node-2\nother-node-3",
  ];
  for (const lists of [
    [names, "", ""],
    [names, otherNames, names],
  ]) {
    for (const create of clients) {
      lists.forEach((list, index) => {
        setup.node(index).memory.execute(["SET", KEY, list]);
      });
      expect(await useEach(setup, [create()])).toEqual([0]);
      expect(new Set(setup.values(KEY)).size).toBe(1);
    }
  }
});

it("a server that has lost its data is recognised, and gets its list again", async () => {
  const setup = createSetup(3);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  setup.node(2).memory.execute(["FLUSHALL"]);
  expect(await useEach(setup, [createClient(setup, [1, 2, 3])])).toEqual([0]);
  expect(setup.values(KEY)).toEqual(Array(3).fill("node-1\nnode-2\nnode-3"));
});

it("lists with different key prefixes are not compared", async () => {
  const setup = createSetup(5);
  const clients = [
    createClient(setup, [1, 2, 3]),
    createClient(setup, [3, 4, 5], { keyPrefix: "lock2:" }),
  ];
  expect(await useEach(setup, clients)).toEqual([0, 0]);
});

it("the lists cost one command for each node and client, which is sent after that for the lock", async () => {
  const setup = createSetup(3);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const order: string[] = [];
  const note =
    (what: string): Fault =>
    (_, execute) => {
      order.push(what);
      return execute();
    };
  Object.assign(setup.node(0), { fault: note("lock"), listFault: note("list") });
  const client = createClient(setup, [1, 2, 3]);
  await useEach(setup, [client, client, client]);
  expect(order).toEqual(["lock", "list", ...Array(5).fill("lock")]);
});

it.each([
  ["hangs", "warn", lost],
  ["denies the key", "refuse", denied],
] as const)(
  "a node that %s is not compared, and with %s locks take no longer",
  async (_, onNodeListMismatch, fault) => {
    const setup = createSetup(5);
    await useEach(setup, [createClient(setup, [1, 2, 3])]);
    let questions = 0;
    for (const node of setup.nodes) {
      node.listFault = (...sent) => {
        questions++;
        return fault(...sent);
      };
    }
    const client = createClient(setup, [3, 4, 5], { onNodeListMismatch });
    const startMs = setup.clock.now;
    await setup.run(client.redlock.using("a", () => {}));
    expect(setup.clock.now).toBe(startMs);
    await setup.clock.advance(1_000);
    expect(client.mismatches).toEqual([]);
    expect(questions).toBe(3);
  },
);

const failing =
  (message: string): Fault =>
  () =>
    Promise.reject(new Error(message));

it.each([
  "CLUSTERDOWN The cluster is down",
  "LOADING Redis is loading the dataset in memory",
  "ERR max requests limit exceeded",
  "WRONGPASS invalid username-password pair",
  "EPIPE broken pipe",
])("a client that refuses other lists compares again after the error %s", async (message) => {
  const setup = createSetup(3);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const client = createClient(setup, [1]);
  setup.node(0).listFault = failing(message);
  expect(await useEach(setup, [client])).toEqual([0]);
  setup.node(0).listFault = undefined;
  await setup.clock.advance(1_000);
  expect(await useEach(setup, [client])).toEqual([1]);
});

it.each([
  "NOPERM No permissions to access a key",
  "WRONGTYPE Operation against a key holding the wrong kind of value",
  "ERR unknown command 'GET'",
])("a node is not asked for its list again after the error %s", async (message) => {
  const setup = createSetup(1);
  const listFault = vi.fn(failing(message));
  setup.node(0).listFault = listFault;
  const client = createClient(setup, [1]);
  await useEach(setup, [client]);
  await setup.clock.advance(60_000);
  await useEach(setup, [client]);
  expect(listFault).toHaveBeenCalledOnce();
});

it("a mismatch is found although another node hangs", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  setup.node(4).listFault = lost;
  const client = createClient(setup, [3, 4, 5]);
  await useEach(setup, [client]);
  await setup.clock.advance(1_000);
  expect(client.mismatches).toHaveLength(1);
});

it("servers that start later than a client are compared then", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const client = createClient(setup, [3, 4, 5]);
  const down: Fault = () => Promise.reject(new Error("connect ECONNQUICKD"));
  for (const node of setup.nodes) Object.assign(node, { fault: down, listFault: down });
  await setup.failure(client.redlock.acquire("a", { waitMs: 0 }));
  for (const node of setup.nodes) Object.assign(node, { fault: undefined, listFault: undefined });
  await setup.clock.advance(10_000);
  expect(await useEach(setup, [client])).toEqual([1]);
});

it("a client that refuses other lists gets no lock at all, and sets no keys once it knows", async () => {
  const setup = createSetup(5);
  const first = createClient(setup, [1, 2, 3]);
  const second = createClient(setup, [3, 4, 5]);
  await useEach(setup, [first]);
  expect(await setup.failure(second.redlock.acquire("a"))).toMatchObject(MISMATCH);
  await setup.clock.settle();
  expect(setup.values("lock:a")).toEqual(Array(5).fill(null));
  const sent = setup.sent().length;
  for (const resource of ["a", "b"]) {
    expect(await setup.failure(second.redlock.acquire(resource))).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      message: expect.stringContaining("other clients use node-1, node-2, node-3"),
    });
  }
  expect(await setup.failure(second.redlock.tryAcquire("a"))).toMatchObject({
    code: "QUORUM_UNREACHABLE",
  });
  expect(setup.sent()).toHaveLength(sent);
  expect(setup.values(KEY).slice(3)).toEqual([null, null]);
  expect(await useEach(setup, [first, second].slice(0, 1))).toEqual([0]);
});

it("a client that refuses other lists gets locks again when their key was deleted", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const { redlock, mismatches } = createClient(setup, [3, 4, 5]);
  for (let call = 0; call < 2; call++) await setup.failure(redlock.acquire("a"));
  expect(mismatches).toHaveLength(1);
  setup.node(2).memory.execute(["DEL", KEY]);
  await setup.clock.advance(10_000);
  await setup.run(redlock.using("a", () => {}));
});

it("a candidate that refuses other lists asks once in each retry period", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const { redlock } = createClient(setup, [3, 4, 5]);
  const times = { leaseMs: 1_500, renewDeadlineMs: 1_000, retryPeriodMs: 200 };
  const election = new Election(redlock, "a", times);
  const shutdown = new AbortController();
  let errors = 0;
  election.on("error", () => {
    errors++;
    // Without a pause between them, no timer would ever run.
    if (errors > 100) shutdown.abort();
  });
  const running = setup.watch(election.run(() => {}, { signal: shutdown.signal }));
  await setup.clock.advance(1_900);
  expect(errors).toBe(10);
  await setup.run(redlock.close());
  expect(running.state).toBe("rejected");
});

it("a client that refuses other lists waits for one timeout if a node hangs, and only once", async () => {
  const setup = createSetup(3);
  setup.node(2).listFault = lost;
  const { redlock } = createClient(setup, [1, 2, 3], {
    nodeTimeoutMs: 100,
  });
  for (const expectedMs of [100, 100]) {
    await setup.run(redlock.using("a", () => {}));
    expect(setup.clock.now).toBe(expectedMs);
  }
});

it("a client that ignores other lists sends nothing about them", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const options = { onNodeListMismatch: "ignore" } as const;
  expect(await useEach(setup, [createClient(setup, [3, 4, 5], options)])).toEqual([0]);
  expect(setup.values(KEY).slice(3)).toEqual([null, null]);
});

const QUICK = { nodeTimeoutMs: 100 };

it("a hung minority costs no time once a majority has the list", async () => {
  const setup = createSetup(3);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  setup.node(2).listFault = lost;
  await setup.run(createClient(setup, [1, 2, 3], QUICK).redlock.using("a", () => {}));
  expect(setup.clock.now).toBe(0);
});

it("a node that hung is compared by the next client, which a majority then accepts", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const client = createClient(setup, [3, 4, 5], QUICK);
  setup.node(2).listFault = lost;
  expect(await useEach(setup, [client])).toEqual([0]);
  setup.node(2).listFault = undefined;
  const next = createClient(setup, [3, 4, 5]);
  expect(await useEach(setup, [next])).toEqual([1]);
  await setup.run(next.redlock.using("a", () => {}));
});

it("a node that was down at the first lock gets the list later, and then refuses a stray client", async () => {
  const setup = createSetup(3);
  const client = createClient(setup, [1, 2, 3]);
  setup.node(0).listFault = refused;
  await useEach(setup, [client]);
  setup.node(0).listFault = undefined;
  await setup.clock.advance(1_000);
  await useEach(setup, [client]);
  expect(await setup.failure(createClient(setup, [1]).redlock.acquire("a"))).toMatchObject(
    MISMATCH,
  );
});

it("the list that a client has stored itself does not overrule a node that answers late", async () => {
  const setup = createSetup(3);
  await useEach(setup, [createClient(setup, [1])]);
  const client = createClient(setup, [1, 2, 3]);
  setup.node(0).listFault = refused;
  await useEach(setup, [client]);
  setup.node(0).listFault = undefined;
  await setup.clock.advance(1_000);
  await useEach(setup, [client]);
  await setup.clock.advance(10_000);
  expect(await setup.failure(client.redlock.acquire("a"))).toMatchObject(MISMATCH);
  setup.node(0).memory.execute(["DEL", KEY]);
  await setup.clock.advance(10_000);
  await setup.run(client.redlock.using("a", () => {}));
});

it("a refused client remembers the list of a node that hangs", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const client = createClient(setup, [3, 4, 5], QUICK);
  expect(await useEach(setup, [client])).toEqual([1]);
  setup.node(2).listFault = lost;
  await setup.clock.advance(10_000);
  const sent = setup.sent().length;
  expect(await setup.failure(client.redlock.acquire("a"))).toMatchObject(MISMATCH);
  expect(setup.sent()).toHaveLength(sent);
});

it("the comparison waits longer for a connection that is being opened", async () => {
  const setup = createSetup(5);
  await useEach(setup, [createClient(setup, [1, 2, 3])]);
  const { name, send } = setup.node(2);
  const opened = new Promise<void>((resolve) => setup.clock.after(150, resolve));
  const opening: RedisNode = {
    name,
    notReady: "still connecting",
    send: (...sent) => opened.then(() => send(...sent)),
  };
  const redlock = new Redlock([opening, ...setup.nodes.slice(3)], {
    ...QUICK,
    clock: setup.clock,
  });
  expect(await setup.failure(redlock.acquire("a"))).toMatchObject(MISMATCH);
});

it.each([0, 1_000])(
  "in workerd a first try with minHoldMs: %i needs no timer",
  async (minHoldMs) => {
    vi.stubGlobal("WebSocketPair", class {});
    onTestFinished(() => void vi.unstubAllGlobals());
    const setup = createSetup(3);
    const { redlock } = createClient(setup, [1, 2, 3]);
    await setup.run(redlock.tryUsing("a", { minHoldMs }, () => {}));
    expect(setup.clock.now).toBe(0);
    await setup.clock.advance(minHoldMs + 100);
  },
);

it("in workerd a call compares again if the comparison of another call has ended with its request", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const setup = createSetup(1);
  let hasEnded = true;
  // No timer of an ended request runs.
  const clock: Clock = {
    monotonicMs: () => setup.clock.monotonicMs(),
    wallMs: () => setup.clock.wallMs(),
    after: (...timer) => (hasEnded ? () => {} : setup.clock.after(...timer)),
  };
  const { redlock } = createClient(setup, [1], { ...QUICK, clock });
  setup.node(0).listFault = lost;
  redlock.acquire("a", { ttlMs: 500 });
  await setup.clock.advance(1);
  hasEnded = false;
  setup.node(0).listFault = undefined;
  await setup.run(redlock.using("b", () => {}));
  expect(setup.clock.now).toBeLessThan(250);
  await setup.clock.advance(1_000);
});

/** What the release added-semaphores stores for any three pools or sentinels of node-redis. */
const PLACEHOLDERS = "node-redis-1\nnode-redis-2\nnode-redis-3";

it.each([
  ["all its servers", [0, 1, 2]],
  ["all but one, which has lost its data", [0, 2]],
  ["the servers of both lists", [0, 1, 2, 3, 4]],
])("a list of placeholders is replaced by names if it is on %s", async (_, servers) => {
  const setup = createSetup(5);
  for (const index of servers) setup.node(index).memory.execute(["SET", KEY, PLACEHOLDERS]);
  const clients = [createClient(setup, [1, 2, 3]), createClient(setup, [3, 4, 5])];
  expect(await useEach(setup, clients)).toEqual([0, 1]);
  expect(setup.values(KEY).slice(0, 3)).toEqual(Array(3).fill("node-1\nnode-2\nnode-3"));
});

it("a list of placeholders on a minority is a mismatch, unless the others were migrated without it", async () => {
  const setup = createSetup(5);
  for (const index of [0, 1, 2]) setup.node(index).memory.execute(["SET", KEY, PLACEHOLDERS]);
  expect(await useEach(setup, [createClient(setup, [3, 4, 5])])).toEqual([1]);
  for (const fault of [refused, undefined]) {
    setup.node(2).listFault = fault;
    expect(await useEach(setup, [createClient(setup, [1, 2, 3])])).toEqual([0]);
  }
  expect(setup.values(KEY)[2]).toBe("node-1\nnode-2\nnode-3");
});
