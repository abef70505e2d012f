import { PGlite } from "@electric-sql/pglite";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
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
