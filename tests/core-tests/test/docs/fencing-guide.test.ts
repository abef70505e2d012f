import { PGlite } from "@electric-sql/pglite";
import { fenceGuard } from "@redlatch/core";
import { type RestServer, restServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis as Upstash } from "@upstash/redis";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type EtagKind, type ObjectStore, startObjectStore } from "./object-store.ts";
import { codeIn, runBlock } from "./run-block.ts";

const GUIDE = "docs/guides/fencing.md";

/** The paused process' token, and its successor's. As large as those of a Redlock are. */
const OLD = 1_796_000_000_000_033;
const NEW = 1_796_000_000_000_034;

const stale = { code: "STALE_TOKEN", token: OLD };

describe("the guide's SQL, on PostgreSQL", () => {
  interface Guide {
    readBalance(db: PGlite, id: string, token: number): Promise<number>;
    writeBalance(db: PGlite, id: string, balance: number, token: number): Promise<void>;
  }
  let guide: Guide;
  let db: PGlite;

  beforeAll(async () => {
    guide = await runBlock<Guide>(GUIDE, "account.ts");
    db = await PGlite.create();
    await db.exec(codeIn(GUIDE, "sql"));
  });
  beforeEach(async () => {
    await db.exec("DELETE FROM account");
    await db.exec("INSERT INTO account (id, balance) VALUES ('a', 100), ('b', 7)");
  });
  afterAll(() => db.close());

  async function account(id: string): Promise<unknown> {
    const { rows } = await db.query("SELECT balance, fence FROM account WHERE id = $1", [id]);
    return rows[0];
  }

  it("the guide's SQL is valid for PostgreSQL", async () => {
    const { rows } = await db.query<{ version: string }>("SELECT version()");
    expect(rows[0]?.version).toMatch(/^PostgreSQL \d+/);
  });

  it("the guide's SQL refuses the late writer, and keeps what the successor wrote", async () => {
    const read = await guide.readBalance(db, "a", OLD);
    await guide.writeBalance(db, "a", (await guide.readBalance(db, "a", NEW)) + 5, NEW);
    await expect(guide.writeBalance(db, "a", read + 10, OLD)).rejects.toMatchObject(stale);
    expect(await account("a")).toEqual({ balance: 105, fence: NEW });
  });

  it("the guide's SQL refuses the late writer as soon as the successor has read", async () => {
    await guide.readBalance(db, "a", OLD);
    expect(await guide.readBalance(db, "a", NEW)).toBe(100);
    await expect(guide.writeBalance(db, "a", 110, OLD)).rejects.toMatchObject(stale);
    await expect(guide.readBalance(db, "a", OLD)).rejects.toMatchObject(stale);
  });

  it("the guide's SQL lets a lease write several times", async () => {
    for (const balance of [1, 2, 3]) await guide.writeBalance(db, "a", balance, OLD);
    expect(await account("a")).toEqual({ balance: 3, fence: OLD });
  });

  it("the guide's SQL counts a deposit once, however often it is sent, and never if it is late", async () => {
    const deposit = async (amount: number, token: number): Promise<number> => {
      const { rows } = await db.query(
        `UPDATE account SET balance = balance + $2, fence = $1
         WHERE id = 'a' AND fence < $1 RETURNING id`,
        [token, amount],
      );
      return rows.length;
    };
    expect([await deposit(5, NEW), await deposit(5, NEW), await deposit(10, OLD)]).toEqual([
      1, 0, 0,
    ]);
    expect(await account("a")).toEqual({ balance: 105, fence: NEW });
  });

  it("the guide's SQL creates a missing row, and refuses to create it late", async () => {
    const open = async (balance: number, token: number): Promise<number> => {
      const { rows } = await db.query(
        `INSERT INTO account (id, balance, fence) VALUES ('c', $1, $2)
         ON CONFLICT (id) DO UPDATE SET balance = EXCLUDED.balance, fence = EXCLUDED.fence
         WHERE account.fence <= EXCLUDED.fence RETURNING id`,
        [balance, token],
      );
      return rows.length;
    };
    expect([await open(50, NEW), await open(60, NEW), await open(70, OLD)]).toEqual([1, 1, 0]);
    expect(await account("c")).toEqual({ balance: 60, fence: NEW });
  });

  it("the guide's SQL writes several rows or none", async () => {
    const merge = (token: number): Promise<void> =>
      db.transaction(async (transaction) => {
        const connection = transaction as unknown as PGlite;
        const added = await guide.readBalance(connection, "a", token);
        const balance = await guide.readBalance(connection, "b", token);
        await guide.writeBalance(connection, "a", 0, token);
        await guide.writeBalance(connection, "b", balance + added, token);
      });
    await merge(OLD);
    expect(await account("b")).toEqual({ balance: 107, fence: OLD });
    await guide.readBalance(db, "b", NEW);
    await guide.writeBalance(db, "a", 20, OLD);
    await expect(merge(OLD)).rejects.toMatchObject(stale);
    expect(await account("a")).toEqual({ balance: 20, fence: OLD });
    expect(await account("b")).toEqual({ balance: 107, fence: NEW });
  });

  it("the guide's SQL distinguishes the largest tokens", async () => {
    await guide.writeBalance(db, "a", 1, Number.MAX_SAFE_INTEGER);
    const late = guide.writeBalance(db, "a", 2, Number.MAX_SAFE_INTEGER - 1);
    await expect(late).rejects.toMatchObject({ code: "STALE_TOKEN" });
  });
});

describe.each<EtagKind>(["contents", "write"])(
  "the guide's object store, an ETag for each %s",
  (kind) => {
    interface Guide {
      changeObject<T>(
        url: string,
        token: number,
        change: (value: T | undefined) => T | Promise<T>,
        signal: AbortSignal,
      ): Promise<void>;
    }
    let guide: Guide;
    let store: ObjectStore;
    let url: string;
    const { signal } = new AbortController();
    const read = async (): Promise<unknown> => (await fetch(url)).json();

    beforeAll(async () => {
      guide = await runBlock<Guide>(GUIDE, "object-store.ts");
    });
    beforeEach(async () => {
      store = await startObjectStore(kind);
      url = `${store.url}/counter`;
    });
    afterEach(() => store[Symbol.asyncDispose]());

    const add = (token: number, amount: number, meanwhile?: () => Promise<void>) => {
      let isFirst = true;
      return guide.changeObject<number>(
        url,
        token,
        async (value = 100) => {
          // The process stands still between its read and its write.
          if (isFirst) await meanwhile?.();
          isFirst = false;
          return value + amount;
        },
        signal,
      );
    };

    it("a lease creates an object and changes it several times", async () => {
      for (const amount of [1, 2, 3]) await add(OLD, amount);
      expect(await read()).toEqual({ fence: OLD, value: 106 });
    });

    it("the late writer of an existing object is refused", async () => {
      await add(OLD - 1, 0);
      await expect(add(OLD, 10, () => add(NEW, 5))).rejects.toMatchObject({ ...stale, fence: NEW });
      expect(await read()).toEqual({ fence: NEW, value: 105 });
    });

    it("the late writer of a missing object is refused", async () => {
      await expect(add(OLD, 10, () => add(NEW, 5))).rejects.toMatchObject({ ...stale, fence: NEW });
      expect(await read()).toEqual({ fence: NEW, value: 105 });
    });

    it("the late writer is refused even if the successor wrote the same value again", async () => {
      await add(OLD - 1, 0);
      await expect(add(OLD, 10, () => add(NEW, 0))).rejects.toMatchObject(stale);
      expect(await read()).toEqual({ fence: NEW, value: 100 });
    });

    it("a writer reads again if another one was faster, so that no change is lost", async () => {
      await add(OLD - 1, 0);
      await add(NEW, 10, () => add(OLD, 5));
      expect(await read()).toEqual({ fence: NEW, value: 115 });
    });

    it("a writer creates the object again if it was deleted meanwhile", async () => {
      await add(OLD, 0);
      const deleted = async () => void (await fetch(url, { method: "DELETE" }));
      await add(NEW, 10, deleted);
      expect(await read()).toEqual({ fence: NEW, value: 110 });
    });

    it("a token in the metadata does not stop a late writer if the ETag depends only on the contents", async () => {
      const put = async (token: number, body: string, etag?: string): Promise<Response> =>
        fetch(url, {
          method: "PUT",
          headers: { "x-amz-meta-fence": String(token), ...(etag && { "if-match": etag }) },
          body,
        });
      const before = await put(OLD - 1, "same");
      const etag = before.headers.get("etag")!;
      await put(NEW, "same", etag);
      const late = await put(OLD, "late", etag);
      expect(late.status).toBe(kind === "contents" ? 200 : 412);
      const fence = (await fetch(url)).headers.get("x-amz-meta-fence");
      expect(fence).toBe(String(kind === "contents" ? OLD : NEW));
    });
  },
);

describe("the guide's Redis scripts", () => {
  let pool: ServerPool;
  let rest: RestServer;
  const command = (...args: [string, ...string[]]) => pool.servers[0]!.command(...args);

  beforeAll(async () => {
    pool = await startServers(1);
    rest = await restServer(pool.servers[0]!);
  });
  beforeEach(() => pool.servers[0]!.flush());
  afterAll(async () => {
    await rest.stop();
    await pool.stop();
  });

  it("the guide's Redis scripts refuse the late writer over ioredis as soon as the successor has read", async () => {
    interface Guide {
      readDocument(redis: Redis, id: string, token: number): Promise<unknown>;
      writeDocument(redis: Redis, id: string, text: string, token: number): Promise<unknown>;
    }
    const guide = await runBlock<Guide>(GUIDE, "document.ts");
    const redis = new Redis(pool.servers[0]!.url);
    try {
      await guide.writeDocument(redis, "7", "first", OLD);
      expect(await guide.readDocument(redis, "7", NEW)).toBe("first");
      await expect(guide.writeDocument(redis, "7", "late", OLD)).rejects.toMatchObject(stale);
      await guide.writeDocument(redis, "7", "second", NEW);
      expect(await guide.readDocument(redis, "7", NEW)).toBe("second");
      await command("SET", "{doc:8}:fence", "no number");
      await expect(guide.readDocument(redis, "8", NEW)).rejects.toThrow(/^ERR KEYS/);
    } finally {
      redis.disconnect();
    }
  });

  it("the guide's Redis scripts refuse the late writer over node-redis and Upstash", async () => {
    const script = fenceGuard("return redis.call('SET', KEYS[2], ARGV[2])");
    const keys = ["{doc:7}:fence", "{doc:7}"];
    const client = await createClient({ url: pool.servers[0]!.url }).connect();
    const redis = new Upstash({ url: rest.url, token: rest.token });
    try {
      const overNodeRedis = (text: string, token: number): Promise<unknown> =>
        client.eval(script, { keys, arguments: [String(token), text] });
      const overUpstash = (text: string, token: number): Promise<unknown> =>
        redis.eval(script, keys, [token, text]);
      expect(await overNodeRedis("first", OLD)).toBe("OK");
      expect(await overUpstash("second", NEW)).toBe("OK");
      await expect(overNodeRedis("late", OLD)).rejects.toThrow(/STALE_TOKEN/);
      await expect(overUpstash("late", OLD)).rejects.toThrow(/STALE_TOKEN/);
      expect(await command("MGET", "{doc:7}", "{doc:7}:fence")).toEqual(["second", String(NEW)]);
    } finally {
      client.destroy();
    }
  });
});

it("the guide's in-memory service answers 409 to the late writer, and 400 to a writer without a token", async () => {
  interface Guide {
    handle(request: Request): Promise<Response>;
  }
  const { handle } = await runBlock<Guide>(GUIDE, "price-service.ts");
  const url = "https://prices.test/book";
  const put = async (price: string, token?: number): Promise<number> => {
    const headers = { ...(token && { "fencing-token": String(token) }) };
    const { status } = await handle(new Request(url, { method: "PUT", headers, body: price }));
    return status;
  };
  expect(await put("10", OLD)).toBe(204);
  expect(await put("11", OLD)).toBe(204);
  expect(await put("12", NEW)).toBe(204);
  expect(await put("13", OLD)).toBe(409);
  expect(await put("14")).toBe(400);
  const headers = { "fencing-token": String(NEW) };
  expect((await handle(new Request(url, { method: "HEAD", headers }))).status).toBe(405);
  expect(await (await handle(new Request(url))).text()).toBe("12");
});
