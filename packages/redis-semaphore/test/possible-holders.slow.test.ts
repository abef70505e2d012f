import { expect, it } from "vitest";
import { possibleHolders } from "../src/primitives/semaphore.ts";

/** All subsets of the servers 0 to `total` - 1 that are a majority. */
function listMajorities(total: number): number[][] {
  const subsets = Array.from({ length: 2 ** total }, (_, bits) =>
    Array.from({ length: total }, (_, server) => server).filter((server) => bits & (1 << server)),
  );
  return subsets.filter((subset) => subset.length > total / 2);
}

it.each([1, 2, 3, 4, 5, 6])(
  "a member on any majority of %i servers is found in the replies of any majority",
  (total) => {
    for (const stored of listMajorities(total))
      for (const replied of listMajorities(total)) {
        const lists = replied.map((server) => (stored.includes(server) ? ["holder"] : []));
        expect(possibleHolders(lists, total)).toEqual(["holder"]);
      }
  },
);

it("members on a minority do not count once all servers have replied", () => {
  expect(possibleHolders([["a", "b"], ["a"], ["c"]], 3)).toEqual(["a"]);
  expect(possibleHolders([["a", "b"], ["a"]], 3)).toEqual(["a", "b"]);
});
