import { expect, it } from "vitest";
import {
  CAMPAIGN,
  READ_LEADER,
  RESIGN,
  type Script,
} from "../../../../../packages/core/test/scripts.ts";
import type { Send } from "./setup.ts";

const KEY = "office";
const TERM_MS = 20_000;
const LARGEST = String(2n ** 63n - 1n);

/** The reply of all scripts that find no leader and elect none. */
export const VACANT = /^0 -2 \d{16} 0 $/;

/** The reply to a resignation that has ended a term. */
export const RESIGNED = /^1 -2 \d{16} 0 $/;

/** Defines the cases that run both in memory and on real servers. Each one needs an empty server. */
export function testCounterElection(send: Send): void {
  const run = ({ lua }: Script, ...args: string[]): unknown => send("EVAL", lua, "1", KEY, ...args);

  /** Takes a candidate's ID and last count. Returns the count with which it was elected or renewed, or 0. */
  async function campaign(id: string, own = "0"): Promise<string> {
    const reply = String(await run(CAMPAIGN, id, own, String(TERM_MS)));
    expect(reply).toMatch(/^\d+ \d+ \d{16} \d{16} .+$/);
    return reply.slice(0, reply.indexOf(" "));
  }

  const count = (): unknown => send("HGET", KEY, "n");

  /** Sets the office as a failover or a long time may leave it. */
  const storeOffice = async (count: string, id: string, remainingMs = 5_000): Promise<void> => {
    await send("HSET", KEY, "n", count, "id", id, "term", "1735689600000000");
    await send("PEXPIRE", KEY, String(remainingMs));
  };

  async function remainingMs(): Promise<number> {
    return Number(await send("PTTL", KEY));
  }

  /** Whether its expiry was set to a term just now; a busy machine may have used up half of it. */
  const isProlonged = async (): Promise<boolean> => (await remainingMs()) > TERM_MS / 2;

  it("the first candidate that campaigns gets the office for a term", async () => {
    expect(await campaign("a")).toBe("1");
    expect(await isProlonged()).toBe(true);
    expect(await send("HGET", KEY, "id")).toBe("a");
  });

  it("a repeated first campaign does not elect its candidate a second time", async () => {
    await campaign("a");
    expect(await campaign("a")).toBe("0");
    expect(await count()).toBe("2");
    expect(await send("HGET", KEY, "id")).toBe("a");
  });

  it("other candidates leave the office alone and only count", async () => {
    await storeOffice("1", "a");
    expect(await campaign("b")).toBe("0");
    expect(await campaign("b", "2")).toBe("0");
    expect(await count()).toBe("3");
    expect(await isProlonged()).toBe(false);
    expect(await send("HGET", KEY, "id")).toBe("a");
  });

  it("the leader keeps the office while the count grows", async () => {
    await storeOffice("4", "a");
    expect(await campaign("a", "1")).toBe("5");
    expect(await isProlonged()).toBe(true);
  });

  it.each([
    ["equal to", "5"],
    ["smaller than", "6"],
    ["smaller, though not as a text, than", "10"],
  ])(
    "the office is lost if the count is %s the last one, as the database has fallen back",
    async (_, own) => {
      await storeOffice("4", "a");
      expect(await campaign("a", own)).toBe("0");
      expect(await isProlonged()).toBe(false);
    },
  );

  it("the office is not prolonged for a leader that has outlived it and campaigns with 0", async () => {
    await storeOffice("4", "a");
    expect(await campaign("a", "0")).toBe("0");
    expect(await isProlonged()).toBe(false);
  });

  it.each([
    // As doubles these are equal.
    [2n ** 53n, 2n ** 53n + 1n],
    [2n ** 63n - 3n, 2n ** 63n - 2n],
    // As texts these are in the wrong order.
    [9n, 10n],
    [999_999_999_999_999_999n, 10n ** 18n],
  ])("the count is exact: after %i comes %i", async (last, next) => {
    await storeOffice(String(last), "a");
    expect(await campaign("a", String(last))).toBe(`${next}`);
    await storeOffice(String(last), "a");
    expect(await campaign("a", String(next))).toBe("0");
  });

  it("the office expires at the end of the range, as nobody can prolong it", async () => {
    await storeOffice(String(2n ** 63n - 2n), "a");
    expect(await campaign("a", String(2n ** 63n - 2n))).toBe(`${LARGEST}`);
    await storeOffice(LARGEST, "a");
    await expect(campaign("a", LARGEST)).rejects.toThrow(/overflow/);
    expect(await isProlonged()).toBe(false);
    expect(await count()).toBe(LARGEST);
    await send("DEL", KEY);
    expect(await campaign("b")).toBe("1");
  });

  it("an office without an expiry gets one, so that it does not block others forever", async () => {
    await storeOffice("4", "a");
    await send("PERSIST", KEY);
    expect(await campaign("b")).toBe("0");
    expect(await isProlonged()).toBe(true);
    await send("DEL", KEY);
    // Somebody may count, but not write anything else.
    await send("HSET", KEY, "n", "1");
    await run(CAMPAIGN, "b", "0", String(TERM_MS));
    expect(await isProlonged()).toBe(true);
  });

  it("the office can be given up by its leader, and by nobody else", async () => {
    await campaign("a");
    expect(await run(RESIGN, "b")).toMatch(/^0 .* a$/);
    expect(await campaign("b")).toBe("0");
    expect(await run(RESIGN, "a")).toMatch(RESIGNED);
    expect(await campaign("b")).toBe("1");
  });

  it("a late renewal does not elect a leader that has resigned", async () => {
    await campaign("a");
    await run(RESIGN, "a");
    expect(await run(CAMPAIGN, "a", "1", String(TERM_MS))).toMatch(VACANT);
    expect(await send("EXISTS", KEY)).toBe(0);
  });

  it("looking at the office does not count", async () => {
    expect(await run(READ_LEADER)).toMatch(VACANT);
    await storeOffice("4", "a:host 7");
    expect(await run(READ_LEADER)).toMatch(/^0 \d{4} \d{16} 1735689600000000 a:host 7$/);
    expect(await count()).toBe("4");
  });

  it("a campaign fails on a key of another type", async () => {
    await send("INCR", KEY);
    await expect(campaign("a")).rejects.toThrow(/WRONGTYPE/);
  });
}
