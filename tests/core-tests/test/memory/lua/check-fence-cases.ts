import { fenceGuard } from "@redlatch/core";
import { expect, it } from "vitest";
import type { Send } from "./setup.ts";

export const DATA = "{price:7}";
export const FENCE = "{price:7}:fence";
export const SET_PRICE = fenceGuard("return redis.call('SET', KEYS[2], ARGV[2])");

/** Tokens as large as those of a Redlock, and larger: a double's last integers. */
export const TOKEN = 1_796_000_000_000_001;
export const LARGEST = Number.MAX_SAFE_INTEGER;

/** Defines the cases that run both in memory and on real servers. Each one needs an empty server. */
export function testFenceCheck(send: Send): void {
  const evaluate = (script: string, keys: readonly string[], ...args: readonly unknown[]) =>
    send("EVAL", script, String(keys.length), ...keys, ...args.map(String));
  const setPrice = (price: string, token: unknown) =>
    evaluate(SET_PRICE, [FENCE, DATA], token, price);
  const priceAndFence = () => send("MGET", DATA, FENCE);

  it("a guarded script writes, and keeps the token as the fence, digit for digit and without expiry", async () => {
    expect(await setPrice("10", TOKEN)).toBe("OK");
    expect(await priceAndFence()).toEqual(["10", String(TOKEN)]);
    expect(await send("PTTL", FENCE)).toBe(-1);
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

  it("a guarded script does not write a fence that already has its token", async () => {
    // A write would remove this expiry.
    await send("SET", FENCE, String(TOKEN), "PX", "600000");
    expect(await setPrice("10", TOKEN)).toBe("OK");
    expect(await send("PTTL", FENCE)).toBeGreaterThan(0);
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
    await expect(evaluate(SET_PRICE, [])).rejects.toThrow(/arguments must be strings/i);
  });

  it("a guarded script refuses keys in the wrong order if the first one holds data", async () => {
    await send("SET", DATA, "cheap");
    await expect(evaluate(SET_PRICE, [DATA, FENCE], TOKEN, "10")).rejects.toThrow(
      /^ERR KEYS\[1\] must be the key of the fence/,
    );
    expect(await send("GET", DATA)).toBe("cheap");
    await send("DEL", DATA);
    await send("HSET", DATA, "price", "10");
    await expect(evaluate(SET_PRICE, [DATA, FENCE], TOKEN, "10")).rejects.toThrow(/WRONGTYPE/);
  });

  it("a guarded script keeps the fence if the data is deleted, so that no late writer brings it back", async () => {
    await setPrice("10", TOKEN);
    const remove = fenceGuard("return redis.call('DEL', KEYS[2])");
    expect(await evaluate(remove, [FENCE, DATA], TOKEN + 1)).toBe(1);
    await expect(setPrice("10", TOKEN)).rejects.toThrow(/^STALE_TOKEN/);
  });

  it("a guarded script raises the fence before its own code runs, even if that fails", async () => {
    await send("SET", DATA, "cheap");
    const increment = fenceGuard("return redis.call('INCR', KEYS[2])");
    await expect(evaluate(increment, [FENCE, DATA], TOKEN)).rejects.toThrow(/not an integer/);
    await expect(setPrice("10", TOKEN - 1)).rejects.toThrow(/^STALE_TOKEN/);
  });

  it("a guarded script shares no variables with the guard, and gets its own keys and arguments", async () => {
    const script = fenceGuard("return { fence or 'none', token or 'none', #KEYS, ARGV[2] }");
    await expect(evaluate(script, [FENCE, DATA], TOKEN, "own")).rejects.toThrow(/global variable/);
    const own = fenceGuard(
      "local fence, token = 1, 2\nreturn table.concat({ fence, token, #KEYS, ARGV[2] }, ' ')",
    );
    expect(await evaluate(own, [FENCE, DATA], TOKEN, "own")).toBe("1 2 2 own");
  });
}
