import * as fc from "fast-check";
import { expect, it } from "vitest";
import { normalizeResources } from "../src/base/validate.ts";
import { check, isShowable } from "./seed.ts";

const name = fc.string({ minLength: 1, unit: "binary" });
const names = fc.array(name, { minLength: 1, maxLength: 30 });

it("the resources of a lock are the same for every order and repetition of the same names", async () => {
  await check(
    fc.property(
      names.chain((all) =>
        fc.tuple(
          fc.constant(all),
          fc.shuffledSubarray([...all, ...all], { minLength: 2 * all.length }),
        ),
      ),
      ([all, again]) => {
        expect(normalizeResources(again)).toEqual(normalizeResources(all));
      },
    ),
  );
});

it("the resources of a lock are the given names, each once, in the order of their code units", async () => {
  await check(
    fc.property(names, (all) => {
      const resources = normalizeResources(all);
      expect(new Set(resources)).toEqual(new Set(all));
      for (const [index, resource] of resources.entries()) {
        if (index > 0) expect((resources[index - 1] as string) < resource).toBe(true);
      }
      expect(normalizeResources(resources)).toEqual(resources);
    }),
  );
});

it("the resources of a lock are the same for a single name and for an array with that name", async () => {
  await check(
    fc.property(name, (one) => {
      expect(normalizeResources(one)).toEqual(normalizeResources([one]));
    }),
  );
});

it("the resources of a lock are refused by a TypeError if one of them is wrong, whatever the others are", async () => {
  const noName = fc
    .anything()
    .filter((value) => typeof value !== "string" && !Array.isArray(value) && isShowable(value));
  await check(
    fc.property(noName, names, fc.nat(), (value, others, at) => {
      const among = others.toSpliced(at % (others.length + 1), 0, value as string);
      for (const given of [value, [value], among]) {
        expect(() => normalizeResources(given as string[])).toThrow(
          expect.objectContaining({
            constructor: TypeError,
            message: expect.stringMatching(/^a resource must be a non-empty string, got /),
          }),
        );
      }
    }),
  );
});

it("the resources of a lock are refused with a readable message even if the value cannot be shown", () => {
  const given = { toString: false } as unknown as string;
  expect(() => normalizeResources(given)).toThrow(/^a resource must be a non-empty string, got /);
});
