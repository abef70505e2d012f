import { describe, expect, it } from "vitest";
import { RULES, type Rules, search } from "./fencing-search.ts";

describe("all orders in which attempts can happen on three nodes", () => {
  const none = (offsets: readonly number[], rules: Rules, depth: number): void => {
    const { violation, states } = search(offsets, rules, depth);
    expect(violation).toBeUndefined();
    expect(states).toBeGreaterThan(20_000);
  };

  it("a later holder gets a larger token in every order of two attempts", () => {
    none([0, 0], { ...RULES, hasFences: false }, Infinity);
  });

  // The clients are alike, so the orders of 0 and 1 include those of 1 and 0.
  it.each([
    [0, 0],
    [0, 1],
  ])(
    "a later holder gets a larger token in every order of two attempts after others (candidates %i and %i)",
    (one, two) => {
      none([one, two], RULES, 14);
    },
  );

  it("a later holder gets a larger token in every order of three attempts, within 8 steps", () => {
    none([0, 0, 0], RULES, 8);
  });
});

describe("faults that the search finds", () => {
  const without = (script: string, rule: string, instead = ""): string => {
    expect(script.split(rule)).toHaveLength(2);
    return script.replace(rule, instead);
  };
  const found = (changed: Partial<Rules>, offsets: readonly number[]): unknown =>
    search(offsets, { ...RULES, ...changed }, 14).violation;

  it("fencing tokens can fail to grow if an equal candidate counts as stored", () => {
    const rule = "largest >= proposal";
    const acquire = without(RULES.acquire, rule, "largest > proposal");
    expect(found({ acquire }, [1, 1])).toBeDefined();
  });

  it("fencing tokens can fail to grow if nodes do not compare a candidate with their fence", () => {
    const acquire = without(RULES.acquire, "isFar or largest >= proposal", "isFar");
    expect(found({ acquire }, [1, 0])).toBeDefined();
  });

  it("fencing tokens can fail to grow if a token is returned before it is stored", () => {
    expect(found({ storesFirst: false }, [0, 0])).toBeDefined();
  });

  it("fencing tokens can fail to grow if a token is stored on nodes that another client holds", () => {
    const rule = "return ours, 'held ' .. redis.call('PTTL', key) .. ' ' .. holder, number";
    const extend = without(RULES.extend, rule, "ours = ours + 1");
    expect(found({ extend }, [0, 1])).toBeDefined();
  });

  it("fencing tokens can fail to grow if a node loses its data", () => {
    expect(found({ forgets: true }, [1, 0])).toBeDefined();
  });
});
