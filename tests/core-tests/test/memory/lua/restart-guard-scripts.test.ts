import { beforeEach, describe, expect, it } from "vitest";
import { proposal, ScriptNode, START_MS, scripts, waiter, withLineStatus } from "./setup.ts";

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

const SETUP = "5000:";
const DURABLE_SETUP = "5000-durable:";
const QUARANTINE_MS = 5_000;

const guard = (setup = SETUP) => ["guard", setup, "quarantine", QUARANTINE_MS];
const examine = (setup = SETUP) =>
  node.run(scripts.NODES_EXAMINE, ["marker"], setup, QUARANTINE_MS, "begin");
const look = (setup = SETUP) =>
  node.run(scripts.NODES_EXAMINE, ["marker"], setup, QUARANTINE_MS, "look");
const trust = (setup = SETUP) =>
  node.run(scripts.NODES_EXAMINE, ["marker"], setup, QUARANTINE_MS, "trust");
const acquire = (setup = SETUP) =>
  node.run(scripts.MUTEX_ACQUIRE, ["lock", "marker"], "mine", 1_000, ...guard(setup));
const extendByOwner = () =>
  node.run(
    scripts.BY_OWNER_EXTEND,
    ["lock", "marker"],
    "new:tab",
    1_000,
    "seen",
    "old",
    ...guard(),
  );

const readInfo = () => `${node.execute(["INFO"])}`;
const serverId = () => /master_replid:(\w{40})/.exec(readInfo())?.[1];

/** Changes the lines of INFO that scripts see. */
function changeInfo(replacements: Record<string, string>) {
  let info = readInfo();
  for (const [from, to] of Object.entries(replacements)) info = info.replace(from, to);
  node.intercept(`if command == 'INFO' then return ${JSON.stringify(info)} end`);
}

function expectMarker(value: string) {
  expect(node.dump()["marker"]).toEqual({ value, remainingMs: null });
}

function expectAbstention(run: () => unknown, id = serverId()) {
  node.expectNoChange(() => expect(run).toThrow(new RegExp(`^UNGUARDED ${id}$`)));
}

describe.each([
  { kind: "a mutex", script: scripts.MUTEX_ACQUIRE, keys: ["lock"], options: [], grant: 1 },
  {
    kind: "a fenced mutex",
    script: scripts.MUTEX_ACQUIRE,
    keys: ["lock", "fence"],
    options: proposal("42"),
    grant: 1,
  },
  { kind: "a permit", script: scripts.PERMIT_ACQUIRE, keys: ["lock"], options: [], grant: "1/1" },
  {
    kind: "a read lock",
    script: scripts.READER_ACQUIRE,
    keys: ["lock", "readers", "writers"],
    options: [],
    grant: 1,
  },
  {
    kind: "the lock of once",
    script: scripts.ONCE_ACQUIRE,
    keys: ["lock", "fence", "record"],
    options: [...proposal("42"), "grants", "always"],
    grant: 1,
  },
])("$kind", ({ kind, script, keys, options, grant }) => {
  const take = () => node.run(script, [...keys, "marker"], "mine", 1_000, ...options, ...guard());

  it(`a node without a marker grants ${kind} only after its quarantine`, () => {
    expectAbstention(take);
    examine();
    node.advance(QUARANTINE_MS - 1);
    expectAbstention(take);
    node.advance(1);
    expect(take()).toBe(grant);
    expect(node.dump()["lock"]?.remainingMs).toBe(1_000);
  });

  it(`a node that abstains from ${kind} still names another holder`, () => {
    node.set("lock", "other", 500);
    node.expectNoChange(() => expect(take()).toMatch(/held 500 other$/));
  });
});

it("a node that abstains takes no permit, however many are free", () => {
  const keys = ["a", "b", "c", "marker"];
  expectAbstention(() => node.run(scripts.PERMIT_ACQUIRE, keys, "mine", 1_000, ...guard()));
});

it("a node that abstains confirms no lock by owner, but still names another holder", () => {
  expectAbstention(extendByOwner);
  node.set("lock", "old:other", 500);
  node.expectNoChange(() => expect(extendByOwner()).toBe("held 500 old:other"));
  node.set("lock", "old:tab", 500);
  expect(extendByOwner).toThrow(/^UNGUARDED /);
  // The owner's key is extended anyway, so refused heartbeats keep an old key alive, and succeed after the quarantine.
  // Exclusion holds, but the owner does not learn whether another owner held the lock in between.
  expect(node.dump()).toEqual({ lock: { value: "new:tab", remainingMs: 1_000 } });
});

it("a trusted node extends a lock by owner", () => {
  trust();
  node.set("lock", "old:tab", 500);
  expect(extendByOwner()).toBe("held 1000 new:tab");
  expect(node.dump()["lock"]).toEqual({ value: "new:tab", remainingMs: 1_000 });
});

it("a trusted node still leaves a free lock to an earlier waiter", () => {
  const wait = (ticket: number) =>
    node.run(
      scripts.MUTEX_ACQUIRE,
      ["lock", "marker", "line"],
      "mine",
      1_000,
      ...guard(),
      ...waiter(ticket),
    );
  trust();
  node.set("lock", "other", 500);
  wait(1);
  node.execute(["DEL", "lock"]);
  expect(wait(2)).toMatch(withLineStatus(1, "0"));
  expect(Object.keys(node.dump())).toEqual(["line", "marker"]);
});

it("the first examination starts the quarantine, and later ones report what remains of it", () => {
  expect(examine()).toBe(`${serverId()} 5000`);
  expectMarker(`${SETUP}${serverId()} ${START_MS}`);
  node.advance(2_000);
  node.expectNoChange(() => expect(examine()).toBe(`${serverId()} 3000`));
  node.advance(4_000);
  node.expectNoChange(() => expect(examine()).toBe(`${serverId()} 0`));
});

it.each([SETUP, DURABLE_SETUP])(
  "a look with the setup %s reports a quarantine, but neither begins it nor replaces a marker",
  (setup) => {
    const expectLook = (reply: string) =>
      node.expectNoChange(() => expect(look(setup)).toBe(reply));
    expectLook(`${serverId()} 5000 pending`);
    examine(setup);
    node.advance(2_000);
    expectLook(`${serverId()} 3000`);
    node.set("marker", `${setup}earlier`, 60_000);
    expectLook(`${serverId()} 5000 pending`);
    trust("9000:");
    expectLook(`other 9000:${serverId()}`);
  },
);

it("an examination rounds the rest of the quarantine up", () => {
  examine();
  node.advance(QUARANTINE_MS - 0.5);
  node.expectNoChange(() => expect(examine()).toBe(`${serverId()} 1`));
});

it("trusting a node ends its quarantine, and a late examination does not start another", () => {
  examine();
  expect(trust()).toBe(`${serverId()} 0`);
  expectMarker(`${SETUP}${serverId()}`);
  node.expectNoChange(() => expect(examine()).toBe(`${serverId()} 0`));
  expect(acquire()).toBe(1);
});

it("a marker keeps its time until even a client with fencing has finished its quarantine", () => {
  examine();
  node.advance(QUARANTINE_MS + scripts.FENCES_LOST_MS);
  expect(acquire()).toBe(1);
  expectMarker(`${SETUP}${serverId()} ${START_MS}`);
  node.advance(1);
  expect(acquire()).toBe("again");
  expectMarker(`${SETUP}${serverId()}`);
});

it("an acquisition does not write a marker that is in order", () => {
  trust();
  node.intercept("if command == 'SET' and key == 'marker' then return {err = 'ERR written'} end");
  expect(acquire()).toBe(1);
});

it.each([
  ["was trusted", trust],
  ["has finished its quarantine", examine],
])(
  "a node that %s begins a new quarantine after a restart, even if it kept its keys",
  (_, mark) => {
    mark();
    node.advance(QUARANTINE_MS);
    node.restart({ persistence: "all" });
    expectAbstention(acquire);
    expect(examine()).toBe(`${serverId()} 5000`);
    expectMarker(`${SETUP}${serverId()} ${START_MS + QUARANTINE_MS}`);
  },
);

it("a durable node votes after a restart unless it has lost its marker", () => {
  trust(DURABLE_SETUP);
  expectMarker(DURABLE_SETUP);
  node.restart({ persistence: "all" });
  expect(acquire(DURABLE_SETUP)).toBe(1);
  node.expectNoChange(() => expect(examine(DURABLE_SETUP)).toBe("durable 0"));

  node.restart({ persistence: "none" });
  expectAbstention(() => acquire(DURABLE_SETUP));
  expect(examine(DURABLE_SETUP)).toBe(`${serverId()} 5000`);
  expectMarker(`${DURABLE_SETUP} ${START_MS}`);
});

it("a node reports the marker of another setup, and replaces it only if it is trusted", () => {
  trust("9000:");
  expectAbstention(acquire);
  node.expectNoChange(() => expect(examine()).toBe(`other 9000:${serverId()}`));
  expect(trust()).toBe(`${serverId()} 0`);
  expectMarker(`${SETUP}${serverId()}`);
});

it.each([
  ["forbids INFO", () => node.forbid("INFO"), "unreadable"],
  ["is a replica", () => changeInfo({ "role:master": "role:slave" }), "unknown"],
  ["has no replication ID", () => changeInfo({ master_replid: "another_field" }), "unreadable"],
])("a node that %s abstains, and cannot be trusted", (_, change, reply) => {
  trust();
  change();
  expectAbstention(acquire, "unknown");
  node.expectNoChange(() => expect([examine(), trust()]).toEqual([reply, reply]));
});

const MEMORY_LIMIT = { "maxmemory:0": "maxmemory:1000000" };
const EVICTION_POLICY = { noeviction: "volatile-lru" };

it.each([
  ["belongs to a Cluster", { "cluster_enabled:0": "cluster_enabled:1" }, "spread"],
  ["may evict keys", { ...MEMORY_LIMIT, ...EVICTION_POLICY }, "evicting"],
])("a node that %s gets no marker", (_, info, reply) => {
  changeInfo(info);
  node.expectNoChange(() => expect([examine(), trust()]).toEqual([reply, reply]));
});

it.each([
  ["a memory limit", MEMORY_LIMIT],
  ["an eviction policy", EVICTION_POLICY],
])("a node with only %s evicts nothing, so it gets a marker", (_, info) => {
  changeInfo(info);
  expect(examine()).toBe(`${serverId()} 5000`);
  expectMarker(`${SETUP}${serverId()} ${START_MS}`);
});
