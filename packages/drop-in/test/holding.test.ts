import { expect, it } from "vitest";
import { findHolding, Holding } from "../src/index.ts";
import { finish, sleep, useFakeTime } from "./fake-time.ts";
import { createServers, toFailure } from "./memory-servers.ts";

useFakeTime();

/** The same lock, as another process knows it. */
const copy = ({ servers, keys, value }: Holding, expiration?: number) =>
  new Holding(servers, keys, value, expiration);

const OWNERS = [
  ["its own lock", (holding: Holding) => holding],
  ["another process' lock", (holding: Holding) => copy(holding, holding.expiration)],
] as const;

it.each(OWNERS)("an extension of %s sets the new duration, and has its votes", async (_, get) => {
  const { clients, acquire } = createServers();
  const holding = get(await acquire(10_000));
  await finish(sleep(1_000));
  clients[0].server.kill();
  expect(await finish(holding.extend(30_000))).toBe(holding);
  expect(clients[1].remainingMs("a")).toBe(30_000);
  expect(holding.expiration).toBe(1_000 + 30_000 - 302);
  expect(holding.votes.map(({ outcome }) => outcome)).toEqual(["failed", "granted", "granted"]);
});

it.each(OWNERS)("%s is lost if a majority lacks it, and its last key stays", async (_, get) => {
  const { clients, acquire } = createServers();
  const holding = get(await acquire());
  for (const client of clients.slice(1)) client.server.flush();
  expect(toFailure(await finish(holding.extend(10_000))).code).toBe("LEASE_LOST");
  expect(clients[0].get("a")).toBe(holding.value);
});

it.each([1, 2])(
  "another process' lock is not lost if %i failing servers may have it",
  async (down) => {
    const { clients, acquire } = createServers();
    const holding = copy(await acquire());
    clients[2].server.flush();
    for (const client of clients.slice(0, down)) client.server.kill();
    expect(toFailure(await finish(holding.extend(10_000))).code).toBe("QUORUM_UNREACHABLE");
  },
);

it("an extension whose vote is tied waits for the slow server", async () => {
  const { clients, acquire } = createServers();
  const holding = copy(await acquire(60_000));
  clients[1].server.flush();
  clients[2].server.hang();
  setTimeout(() => clients[2].server.resume(), 2_500);
  expect(await finish(holding.extend(60_000))).toBe(holding);
});

it("an extension with a wrong duration throws", async () => {
  const holding = await createServers().acquire();
  await expect(holding.extend(NaN)).rejects.toThrow("ttlMs");
});

it("an extension that a release interrupts succeeds, with an expiration of 0", async () => {
  const holding = await createServers().acquire();
  const [extended] = await finish(Promise.all([holding.extend(10_000), holding.release()]));
  expect(extended).toBe(holding);
  expect(holding.expiration).toBe(0);
});

it.each([
  [60_000, 60_000],
  [1_000, 10_000],
  [NaN, 10_000],
  [undefined, 10_000],
])(
  "another process' lock with the expiration %d is taken to last %i ms",
  async (given, lastsMs) => {
    const holding = copy(await createServers().acquire(), given);
    expect(holding.expiration).toBe(lastsMs);
  },
);

it.each(OWNERS)(
  "a release of %s deletes only its keys, and fails if one is gone",
  async (_, get) => {
    const { clients, acquire } = createServers();
    const holding = get(await acquire(10_000, ["a", "b", "c"]));
    for (const client of clients) client.set("b", "other");
    expect(toFailure(await finish(holding.release())).code).toBe("LEASE_LOST");
    expect(clients.map((client) => client.keys())).toEqual([["b"], ["b"], ["b"]]);
  },
);

it.each(OWNERS)(
  "a release of %s waits for a deciding server until the lock expires",
  async (_, get) => {
    const { clients, acquire } = createServers();
    const holding = get(await acquire(20_000));
    const { expiration } = holding;
    clients[1].server.flush();
    clients[2].server.hang();
    expect(toFailure(await finish(holding.release())).code).toBe("QUORUM_UNREACHABLE");
    expect(performance.now()).toBeGreaterThanOrEqual(expiration);
    expect(performance.now()).toBeLessThan(expiration + 100);
  },
);

it("a release of an expired lock waits a second for the servers", async () => {
  const { clients, acquire } = createServers();
  const holding = await acquire(5_000);
  await finish(sleep(6_000));
  for (const client of clients) client.server.hang();
  await finish(holding.release());
  expect(performance.now()).toBeCloseTo(7_000, -1);
});

it("a lock keeps what is known about it, also if the program lowers its expiration", async () => {
  const known = await createServers().acquire();
  for (const expiration of [known.expiration, 0])
    expect(findHolding(known, known.servers, { keys: ["a"], value: known.value, expiration })).toBe(
      known,
    );
});

it.each([
  { keys: ["b"] },
  { keys: ["a", "b"] },
  { value: "other" },
  { expiration: 60_000 },
  { servers: createServers().servers },
])("a lock whose fields the program has changed follows them (%#)", async (change) => {
  const known = await createServers().acquire(20_000);
  const { keys, value, expiration, servers } = known;
  const fields = { keys, value, expiration, servers, ...change };
  const found = findHolding(known, fields.servers, fields);
  expect(found.servers).toBe(fields.servers);
  expect([found.keys, found.value, found.expiration]).toEqual([
    fields.keys,
    fields.value,
    fields.expiration,
  ]);
});
