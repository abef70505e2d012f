import { fenceGuard } from "@redlatch/core";
import {
  type RealServer,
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
import {
  DATA,
  FENCE,
  LARGEST,
  SET_PRICE,
  TOKEN,
  testFenceCheck,
} from "../../memory/lua/check-fence-cases.ts";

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

  testFenceCheck((...command) => server.command(...command));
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
