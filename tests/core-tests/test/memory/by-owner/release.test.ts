import { extendByOwner, releaseByOwner, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { expect, it } from "vitest";
import { type Fault, first as firstOnly, late, lost, only } from "../recording-node.ts";
import { createSetup } from "../test-setup.ts";
import { alice, createProcesses, readOwners } from "./processes.ts";

it("a release that is late, or runs again, does not free what a later call has extended", async () => {
  const setup = createSetup(1);
  const [first, second] = createProcesses(setup);
  const node = setup.node(0);
  await setup.run(tryAcquireOrExtendByOwner(first, "a", alice));
  await setup.run(extendByOwner(first, "a", alice));
  node.fault = (sent, execute) =>
    setup.sent("release").length > 1 ? lost(sent, execute) : execute();
  expect(await setup.run(releaseByOwner(first, "a", alice))).toBe("unreachable");
  node.fault = undefined;
  const earlier = setup.sent();
  expect(await setup.run(extendByOwner(second, "a", alice))).toBe(true);
  for (const { command } of earlier) node.memory.execute(command);
  expect(readOwners(setup)).toEqual(["alice"]);
  await setup.run(releaseByOwner(second, "a", alice));
});

it("a release by owner gives up in an outage, and leaves alone what the owner takes afterwards", async () => {
  const setup = createSetup(1);
  const [first, second] = createProcesses(setup);
  setup.node(0).fault = only("release", lost);
  const release = setup.watch(releaseByOwner(first, "a", alice));
  await setup.clock.advance(1_000);
  expect(await setup.run(tryAcquireOrExtendByOwner(second, "a", alice))).toBe(true);
  setup.node(0).fault = undefined;
  await setup.clock.advance(5_000);
  expect(release).toMatchObject({ value: "unreachable" });
  expect(readOwners(setup)).toEqual(["alice"]);
  await setup.run(releaseByOwner(second, "a", alice));
});

it.each([
  [10, "released"],
  [Infinity, "unreachable"],
])("after %d extensions between its rounds, a release by owner is %s", async (count, outcome) => {
  const setup = createSetup(1);
  const [first, second] = createProcesses(setup);
  await setup.run(tryAcquireOrExtendByOwner(first, "a", alice));
  const extendAfterwards: Fault = (sent, execute) =>
    late(setup.clock, 10)(sent, () => execute().finally(() => extendByOwner(second, "a", alice)));
  setup.node(0).fault = only("release", firstOnly(count, extendAfterwards));
  expect(await setup.run(releaseByOwner(first, "a", alice))).toBe(outcome);
  setup.node(0).fault = undefined;
  await setup.run(releaseByOwner(first, "a", alice));
});

it("a release by owner deletes a key that only a minority has, and says expired", async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  setup.occupy([0], 5_000, "t999:alice");
  expect(await setup.run(releaseByOwner(first, "a", alice))).toBe("expired");
  expect(setup.values()).toEqual([null, null, null]);
});

it("a release by owner says released if a silent node may have completed the owner's majority", async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  setup.occupy([0], 5_000, "t999:alice");
  setup.node(2).fault = lost;
  expect(await setup.run(releaseByOwner(first, "a", alice))).toBe("released");
});

it("close() waits for both rounds of a release by owner", async () => {
  const setup = createSetup(1);
  const [first] = createProcesses(setup);
  setup.occupy([0], 5_000, "t999:alice");
  setup.node(0).fault = late(setup.clock, 50);
  const release = setup.watch(releaseByOwner(first, "a", alice));
  await setup.run(first.close());
  expect(setup.values()).toEqual([null]);
  expect(release).toMatchObject({ value: "released" });
});

// This is a limit that the JSDoc of `releaseByOwner` states.
it("an acquisition that reaches a restarted server after the release leaves a key, but not a held lock", async () => {
  const setup = createSetup(3);
  const [first, second, third] = createProcesses(setup);
  // The server has lost its scripts, so it first refuses the acquisition, which is then sent again.
  setup.node(2).memory.execute(["SCRIPT", "FLUSH"]);
  setup.node(2).fault = only("acquire", late(setup.clock, 100));
  expect(await setup.run(tryAcquireOrExtendByOwner(first, "a", alice))).toBe(true);
  expect(await setup.run(releaseByOwner(second, "a", alice))).toBe("released");
  await setup.clock.advance(1_000);
  setup.node(2).fault = undefined;
  expect(readOwners(setup)).toEqual([undefined, undefined, "alice"]);
  expect(await setup.run(third.tryUsing("a", () => {}))).toMatchObject({ ran: true });
  await setup.clock.advance(alice.ttlMs);
  expect(setup.values()).toEqual([null, null, null]);
});
