import { fenceGuard } from "@redlatch/core";
import {
  type RealServer,
  ReplyError,
  type RestServer,
  requireProgram,
  restServer,
  type ServerPool,
  startCluster,
  startServers,
} from "@redlatch/test-servers";
import { Redis as Upstash } from "@upstash/redis";
import { Cluster, Redis } from "ioredis";
import { createClient } from "redis";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { otherServers } from "../../differential/servers.ts";

const DATA = "{price:7}";
const FENCE = "{price:7}:fence";
const SET_PRICE = fenceGuard("return redis.call('SET', KEYS[2], ARGV[2])");

/** Tokens as large as those of a Redlock, and larger: a double's last integers. */
const TOKEN = 1_796_000_000_000_001;
const LARGEST = Number.MAX_SAFE_INTEGER;

describe.each([
  { server: "the machine's own server", options: {} },
  ...otherServers().map(({ server, program }) => ({ server, options: { program } })),
])("a guarded script on $server", ({ options }) => {
  let pool: ServerPool;
  let server: RealServer;

  beforeAll(async () => {
    pool = await startServers(1, options);
    server = pool.servers[0]!;
  });
  beforeEach(() => server.flush());
  afterAll(() => pool.stop());

  const evaluate = (script: string, keys: readonly string[], ...args: readonly unknown[]) =>
    server.command("EVAL", script, String(keys.length), ...keys, ...args.map(String));
  const setPrice = (price: string, token: unknown) =>
    evaluate(SET_PRICE, [FENCE, DATA], token, price);
  const priceAndFence = () => server.command("MGET", DATA, FENCE);

  it("a guarded script writes, and keeps the token as the fence, digit for digit and without expiry", async () => {
    expect(await setPrice("10", TOKEN)).toBe("OK");
    expect(await priceAndFence()).toEqual(["10", String(TOKEN)]);
    expect(await server.command("PTTL", FENCE)).toBe(-1);
  });

  it("a guarded script writes again with the same token, and with a larger one", async () => {
    for (const [price, token] of [
      ["10", TOKEN],
      ["11", TOKEN],
      ["12", TOKEN + 1],
    ] as const) {
      await setPrice(price, token);
      expect(await priceAndFence()).toEqual([price, String(token)]);
    }
  });

  it("a guarded script refuses a smaller token, and touches nothing", async () => {
    await setPrice("12", TOKEN);
    await expect(setPrice("10", TOKEN - 1)).rejects.toThrow(
      `STALE_TOKEN ${TOKEN - 1} is smaller than ${TOKEN}`,
    );
    expect(await priceAndFence()).toEqual(["12", String(TOKEN)]);
  });

  it.each([
    [LARGEST, LARGEST - 1],
    // As texts they are ordered the other way round.
    [10, 9],
    [TOKEN, 999],
  ])(
    "a guarded script compares tokens as numbers: after %i comes no %i",
    async (token, smaller) => {
      await setPrice("12", token);
      await expect(setPrice("10", smaller)).rejects.toThrow(/^STALE_TOKEN/);
      await setPrice("13", token);
    },
  );

  it.each([
    "",
    "0",
    "-1",
    "1.5",
    "1e15",
    "0x10",
    " 7",
    "07",
    "nil",
    String(2 ** 53),
    "9".repeat(400),
  ])("a guarded script refuses %j as a token", async (token) => {
    await setPrice("12", 1);
    await expect(setPrice("10", token)).rejects.toThrow(/^ERR ARGV\[1\] must be a fencing token/);
    expect(await priceAndFence()).toEqual(["12", "1"]);
  });

  it("a guarded script refuses a call without arguments", async () => {
    await expect(evaluate(SET_PRICE, [FENCE])).rejects.toThrow(/positive safe integer, got nil/);
    await expect(evaluate(SET_PRICE, [])).rejects.toThrow(ReplyError);
  });

  it("a guarded script refuses keys in the wrong order if the first one holds data", async () => {
    await server.command("SET", DATA, "cheap");
    await expect(evaluate(SET_PRICE, [DATA, FENCE], TOKEN, "10")).rejects.toThrow(
      /^ERR KEYS\[1\] must be the key of the fence/,
    );
    expect(await server.command("GET", DATA)).toBe("cheap");
    await server.command("DEL", DATA);
    await server.command("HSET", DATA, "price", "10");
    await expect(evaluate(SET_PRICE, [DATA, FENCE], TOKEN, "10")).rejects.toThrow(/WRONGTYPE/);
  });

  it("a guarded script keeps the fence if the data is deleted, so that no late writer brings it back", async () => {
    await setPrice("10", TOKEN);
    const remove = fenceGuard("return redis.call('DEL', KEYS[2])");
    expect(await evaluate(remove, [FENCE, DATA], TOKEN + 1)).toBe(1);
    await expect(setPrice("10", TOKEN)).rejects.toThrow(/^STALE_TOKEN/);
  });

  it("a guarded script raises the fence before its own code runs, even if that fails", async () => {
    await server.command("SET", DATA, "cheap");
    const increment = fenceGuard("return redis.call('INCR', KEYS[2])");
    await expect(evaluate(increment, [FENCE, DATA], TOKEN)).rejects.toThrow(/not an integer/);
    await expect(setPrice("10", TOKEN - 1)).rejects.toThrow(/^STALE_TOKEN/);
  });

  it("a guarded script shares no variables with the guard, and gets its own keys and arguments", async () => {
    const script = fenceGuard("return { fence or 'none', token or 'none', #KEYS, ARGV[2] }");
    await expect(evaluate(script, [FENCE, DATA], TOKEN, "own")).rejects.toThrow(/global variable/);
    const own = fenceGuard("local fence, token = 1, 2\nreturn { fence, token, #KEYS, ARGV[2] }");
    expect(await evaluate(own, [FENCE, DATA], TOKEN, "own")).toEqual([1, 2, 2, "own"]);
  });
});

it("a guarded script can have a shebang, which needs Redis 7 or newer", async () => {
  await using pool = await startServers(1, { program: requireProgram("redis-8") });
  const script = fenceGuard("#!lua flags=no-cluster\nreturn redis.call('SET', KEYS[2], ARGV[2])");
  const write = (token: number) =>
    pool.servers[0]!.command("EVAL", script, "2", FENCE, DATA, String(token), "10");
  expect(script).toMatch(/^#!lua flags=no-cluster\ndo\n/);
  expect(await write(TOKEN)).toBe("OK");
  await expect(write(TOKEN - 1)).rejects.toThrow(/^STALE_TOKEN/);
});

it.each([[""], [undefined], [Buffer.from("return 1")]])(
  "a guarded script has to be text, and %j is refused",
  (lua) => {
    expect(() => fenceGuard(lua as never)).toThrow(
      /^lua must be a non-empty string with a script, got /,
    );
  },
);

describe("a guarded script over each client", () => {
  let pool: ServerPool;
  let rest: RestServer;
  let url: string;

  beforeAll(async () => {
    pool = await startServers(1);
    rest = await restServer(pool.servers[0]!);
    url = pool.servers[0]!.url;
  });
  beforeEach(() => pool.servers[0]!.flush());
  afterAll(async () => {
    await rest.stop();
    await pool.stop();
  });

  type SetPrice = (price: string, token: number) => Promise<unknown>;

  async function refusesTheLate(setPrice: SetPrice): Promise<void> {
    expect(await setPrice("10", TOKEN)).toBe("OK");
    expect(await setPrice("11", LARGEST)).toBe("OK");
    await expect(setPrice("9", LARGEST - 1)).rejects.toThrow(/STALE_TOKEN/);
    expect(await pool.servers[0]!.command("MGET", DATA, FENCE)).toEqual(["11", String(LARGEST)]);
  }

  it("a guarded script runs over ioredis, by EVAL and as a custom command", async () => {
    const redis = new Redis(url);
    try {
      await refusesTheLate((price, token) => redis.eval(SET_PRICE, 2, FENCE, DATA, token, price));
      await redis.flushall();
      redis.defineCommand("setPrice", { lua: SET_PRICE, numberOfKeys: 2 });
      const { setPrice } = redis as unknown as Record<
        "setPrice",
        (...args: unknown[]) => Promise<unknown>
      >;
      await refusesTheLate((price, token) => setPrice.call(redis, FENCE, DATA, token, price));
    } finally {
      redis.disconnect();
    }
  });

  it("a guarded script runs over node-redis", async () => {
    const client = await createClient({ url }).connect();
    try {
      await refusesTheLate((price, token) =>
        client.eval(SET_PRICE, { keys: [FENCE, DATA], arguments: [String(token), price] }),
      );
    } finally {
      client.destroy();
    }
  });

  it("a guarded script runs over Upstash, with the token as a number and as text", async () => {
    const redis = new Upstash({ url: rest.url, token: rest.token });
    await refusesTheLate((price, token) => redis.eval(SET_PRICE, [FENCE, DATA], [token, price]));
    await redis.flushall();
    await refusesTheLate((price, token) =>
      redis.eval(SET_PRICE, [FENCE, DATA], [String(token), price]),
    );
  });
});

describe("a guarded script on a Redis Cluster", () => {
  let pool: ServerPool;
  let cluster: Cluster;

  beforeAll(async () => {
    pool = await startCluster(3);
    cluster = new Cluster(pool.servers.map(({ host, port }) => ({ host, port })));
  });
  afterAll(async () => {
    cluster.disconnect();
    await pool.stop();
  });

  it("a guarded script on a Redis Cluster refuses a smaller token if fence and data have the same hash tag", async () => {
    expect(await cluster.eval(SET_PRICE, 2, FENCE, DATA, TOKEN, "10")).toBe("OK");
    const late = cluster.eval(SET_PRICE, 2, FENCE, DATA, TOKEN - 1, "9");
    await expect(late).rejects.toThrow(/^STALE_TOKEN/);
    expect(await cluster.get(DATA)).toBe("10");
  });

  it("a guarded script on a Redis Cluster is refused if fence and data have different hash tags", async () => {
    const apart = cluster.eval(SET_PRICE, 2, "price:7:fence", "price:7", TOKEN, "10");
    await expect(apart).rejects.toThrow(/CROSSSLOT|same slot|same hash slot/);
  });
});
