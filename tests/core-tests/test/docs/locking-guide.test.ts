import { Redlock } from "@redlatch/core";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { expect, it } from "vitest";
import { runBlock } from "./run-block.ts";

const GUIDE = "docs/start/locking.md";

/** Creates the Redlocks of two processes, in virtual time. */
function deploy() {
  const clock = virtualClock();
  const node = memoryNode({ clock });
  const create = () => new Redlock([node], { clock });
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
  const [redlock, other] = [create(), create()];
  const verdict = async (resource: string) =>
    (await clock.runUntil(other.inspect(resource))).verdict;
  return { clock, node, redlock, other, sleep, verdict };
}

/** Imports the example of `using`, and gives it a team in memory. */
async function setUpTeam() {
  type Guide = {
    addMember(redlock: Redlock, teams: object, id: string, member: string): Promise<void>;
  };
  const { addMember } = await runBlock<Guide>(GUIDE, "team.ts");
  const deployment = deploy();
  const team = {
    members: [] as string[],
    read: async () => team.members,
    async write(_id: string, members: string[]) {
      await deployment.sleep(100);
      team.members = members;
    },
  };
  const add = (redlock: Redlock, member: string) => addMember(redlock, team, "7", member);
  return { ...deployment, team, add };
}

it("the example of `using` loses no update of two processes, and ignores a repeated one", async () => {
  const { clock, redlock, other, team, add } = await setUpTeam();
  await clock.runUntil(Promise.all([add(redlock, "ann"), add(other, "bob"), add(other, "ann")]));
  expect(team.members.toSorted()).toEqual(["ann", "bob"]);
});

it("the example of `using` does not write if it has lost its lock during the read", async () => {
  const { clock, node, redlock, sleep, team, add } = await setUpTeam();
  team.read = async () => {
    node.flush();
    await sleep(5_000);
    return [];
  };
  await expect(clock.runUntil(add(redlock, "ann"))).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(team.members).toEqual([]);
});

it("the example of `using` throws if it has lost its lock during the write", async () => {
  const { clock, node, redlock, team, add } = await setUpTeam();
  team.write = async () => node.flush();
  await expect(clock.runUntil(add(redlock, "ann"))).rejects.toMatchObject({ code: "LEASE_LOST" });
});

it("`assertHeld` passes after Redis has lost the lock, but for no more than a third of the TTL", async () => {
  const { clock, node, redlock, sleep } = deploy();
  const lease = await clock.runUntil(redlock.acquire("job", { ttlMs: 36_000, autoExtend: true }));
  node.flush();
  await clock.runUntil(sleep(9_000));
  expect(() => lease.assertHeld()).not.toThrow();
  await clock.runUntil(sleep(3_001));
  expect(() => lease.assertHeld()).toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
});

it("the example of `tryUsing` builds the report only while its lock is free", async () => {
  type Guide = { report(redlock: Redlock, build: () => Promise<string>): Promise<string> };
  const { report } = await runBlock<Guide>(GUIDE, "report.ts");
  const { clock, redlock, other } = deploy();
  const ask = () => clock.runUntil(report(redlock, async () => "built"));
  expect(await ask()).toBe("built");
  await clock.runUntil(other.acquire("report:daily"));
  expect(await ask()).toBe("the report is already being built");
});

it("the example of `acquire` holds its lock beyond the TTL, until it is released", async () => {
  type Guide = {
    startEditing(redlock: Redlock, id: string): Promise<{ stopEditing(): Promise<unknown> }>;
  };
  const { startEditing } = await runBlock<Guide>(GUIDE, "editing.ts");
  const { clock, redlock, verdict } = deploy();
  const { stopEditing } = await clock.runUntil(startEditing(redlock, "7"));
  await clock.advance(60_000);
  expect(await verdict("document:7")).toBe("held");
  await clock.runUntil(stopEditing());
  expect(await verdict("document:7")).toBe("free");
});

it("merges in opposite directions take turns, and do not deadlock", async () => {
  type Guide = {
    mergeTeams(
      redlock: Redlock,
      from: string,
      to: string,
      merge: () => Promise<void>,
    ): Promise<void>;
  };
  const { mergeTeams } = await runBlock<Guide>(GUIDE, "merge.ts");
  const { clock, redlock, other, sleep } = deploy();
  const steps: string[] = [];
  const merge = async () => {
    steps.push("begins");
    await sleep(100);
    steps.push("ends");
  };
  await clock.runUntil(
    Promise.all([mergeTeams(redlock, "a", "b", merge), mergeTeams(other, "b", "a", merge)]),
  );
  expect(steps).toEqual(["begins", "ends", "begins", "ends"]);
});
