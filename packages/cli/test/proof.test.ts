import { expect, it } from "vitest";
import { type Proof, proofHolds, proofText, type RaceResult } from "../src/demo/proof.ts";
import { createColors } from "../src/demo/view/colors.ts";

const plain = createColors(false);

function createProof(locked: Partial<RaceResult>, leftBehind: readonly string[] = []): Proof {
  const rest = { mostInside: 1, longestWaitMs: 1_234.5, leasesLost: 0, tokensOutOfOrder: 0 };
  return {
    locked: { updates: 60, counter: 60, ...rest, ...locked },
    open: { updates: 60, counter: 17, ...rest, mostInside: 4 },
    leftBehind,
  };
}

it("the proof holds if every update was counted", () => {
  expect(proofHolds(createProof({}))).toBe(true);
  expect(proofText(createProof({}), plain)).toMatchInlineSnapshot(`
      "
                                          with the lock   without it
      acquisitions                                   60            -
      expected count                                 60           60
      actual count                                   60           17
      lost updates                                    0           43
      most workers inside at once                     1            4
      fencing tokens                strictly increasing            -
      longest wait                             1,235 ms            -

      PROVED: 60 updates made, 60 counted, lost updates: 0. The same race without the lock lost 43 of 60.
      "
    `);
});

it("the proof fails if an update was lost", () => {
  const proof = createProof({ counter: 58 });
  expect(proofHolds(proof)).toBe(false);
  expect(proofText(proof, plain)).toContain("BROKEN: 2 updates were lost under the lock.");
});

it("the proof fails if a fencing token did not grow", () => {
  const proof = createProof({ tokensOutOfOrder: 2 });
  expect(proofHolds(proof)).toBe(false);
  expect(proofText(proof, plain)).toContain("BROKEN: 2 fencing tokens did not grow.");
});

it("the proof fails if no worker got the lock", () => {
  const proof = createProof({ updates: 0, counter: 0 });
  expect(proofHolds(proof)).toBe(false);
  expect(proofText(proof, plain)).toContain("NO PROOF: no worker got the lock");
});

it("the proof counts lost leases as acquisitions without an update", () => {
  const text = proofText(createProof({ leasesLost: 2 }), plain);
  expect(text).toMatch(/acquisitions +62 /);
  expect(text).toMatch(/leases lost in time +2 /);
});

it("the proof names nodes that still have keys", () => {
  expect(proofText(createProof({}, ["node-4"]), plain)).toContain("still on node-4");
});
