import * as fc from "fast-check";
import { expect, it } from "vitest";
import { keyValue, parseVote, type Vote } from "../src/base/vote.ts";
import { CommandOptions } from "../src/nodes/command-options.ts";
import { replyText, requestVote } from "../src/nodes/run-script.ts";
import { READ_HOLDER } from "./scripts.ts";
import { check } from "./seed.ts";

const MINE = "0123456789abcdef0123456789abcdef";
const token = fc.stringMatching(/^[0-9a-f]{32}$/);
/** With ":", line breaks, digits and all of Unicode, half surrogates aside: no node could keep those. */
const owner = fc.oneof(
  fc.string({ minLength: 1, unit: "grapheme" }),
  fc.string({
    minLength: 1,
    unit: fc.constantFrom(":", "\n", "\r", " ", "1", "-", "ü", "☃", "\0"),
  }),
);
const label = fc.option(owner, { nil: undefined });
const remaining = fc.oneof(fc.integer({ min: 0, max: 1e9 }), fc.maxSafeNat());

/** Nearly a reply: what a grant is made of, in other arrangements. */
const nearly = fc
  .array(fc.constantFrom("held ", "1", "0", "-", " ", MINE, ":", "OK", "e", "+", ".", "\n", "x"), {
    maxLength: 6,
  })
  .map((pieces) => pieces.join(""));
const text = fc.oneof(fc.string(), fc.string({ unit: "binary" }), nearly);

/** The only forms of a grant that the replies below can have. */
const isGrant = (reply: string): boolean =>
  reply === "1" || new RegExp(`^held -?\\d[\\d.e+]* ${MINE}$`).test(reply);

it("a reply in words is a vote of that node or an Error, and a grant only if it has the form of one", async () => {
  let votes = 0;
  await check(
    fc.property(text, (reply) => {
      try {
        const vote = parseVote("redis-a", reply, MINE);
        votes++;
        expect(vote.node).toBe("redis-a");
        expect(vote.outcome).toBe(isGrant(reply) ? "granted" : "denied");
      } catch (error) {
        if (!/^unexpected reply /.test((error as Error).message)) throw error;
        expect(isGrant(reply)).toBe(false);
      }
    }),
    5_000,
  );
  expect(votes).toBeGreaterThan(50);
});

it("a reply in words that shows a holder gives back its token, label and time", async () => {
  await check(
    fc.property(token, label, remaining, (held, by, leftMs) => {
      const vote = parseVote("redis-a", `held ${leftMs} ${keyValue(held, by)}`, MINE);
      expect(vote).toHaveProperty("token", held);
      expect(vote).toEqual({
        node: "redis-a",
        outcome: "denied",
        ...(by !== undefined && { owner: by }),
        remainingMs: leftMs,
      });
    }),
  );
});

it("a reply in words that shows a holder is a grant to that holder, and to nobody else", async () => {
  await check(
    fc.property(token, label, token, label, remaining, (mine, by, other, byOther, leftMs) => {
      const value = keyValue(mine, by);
      const reply = `held ${leftMs} ${value}`;
      const granted = { node: "redis-a", outcome: "granted", remainingMs: leftMs };
      expect(parseVote("redis-a", reply, value)).toEqual(granted);
      const theirs = keyValue(other, byOther);
      fc.pre(theirs !== value);
      expect(parseVote("redis-a", reply, theirs).outcome).toBe("denied");
    }),
  );
});

it("a driver's reply is read alike as a string, as bytes, and as a number if it is one", async () => {
  const toBytes = (reply: string) => new TextEncoder().encode(reply);
  await check(
    fc.property(fc.string({ unit: "grapheme" }), fc.maxSafeInteger(), (words, number) => {
      // A decoder takes a byte order mark away; no script sends one.
      fc.pre(!words.startsWith("\ufeff"));
      expect(replyText(words)).toBe(words);
      expect(replyText(toBytes(words))).toBe(words);
      for (const reply of [number, BigInt(number), toBytes(String(number))]) {
        expect(replyText(reply)).toBe(String(number));
      }
    }),
  );
});

it("a driver's reply is always a vote, and a grant only if it has the form of one", async () => {
  const values = fc.oneof(
    fc.anything({
      withBigInt: true,
      withDate: true,
      withTypedArray: true,
      withNullPrototype: true,
    }),
    text,
    text.map((words) => new TextEncoder().encode(words)),
    fc.integer(),
    fc.bigInt(),
    fc.constantFrom(
      1,
      1n,
      "1",
      true,
      [1],
      ["1"],
      { result: 1 },
      new Error("1"),
      null,
      undefined,
      "OK",
    ),
  );
  await check(
    fc.property(values, async (reply) => {
      const vote = await asked(() => Promise.resolve(reply));
      const granted =
        ["string", "number", "bigint"].includes(typeof reply) || reply instanceof Uint8Array
          ? isGrant(replyText(reply))
          : false;
      expect(vote.outcome === "granted").toBe(granted);
      if (vote.outcome === "failed") expect(vote.cause).toBeInstanceOf(Error);
    }),
  );
});

it("a driver's failure is a failed vote with a cause, whatever it throws or rejects with", async () => {
  await check(
    fc.property(fc.anything({ withNullPrototype: true }), fc.boolean(), async (error, late) => {
      const vote = await asked(() => {
        if (late) return Promise.reject(error);
        throw error;
      });
      expect(vote).toEqual({ node: "redis-a", outcome: "failed", cause: expect.any(Error) });
    }),
  );
});

const asked = (send: () => Promise<unknown>) =>
  new Promise<Vote>((onVote) => {
    requestVote(
      { name: "redis-a", send },
      { script: READ_HOLDER, keys: ["k"], args: [MINE, "0"] },
      new CommandOptions("k"),
      onVote,
    );
  });
