import { Redlock, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { startServers } from "@redlatch/test-servers";
import { Chance } from "@redlatch/testing/simulator";
import { Redis } from "ioredis";
import { beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { Deployment } from "../memory/deployment.ts";
import { heard } from "../memory/test-setup.ts";
import { runBlock } from "./run-block.ts";

const guide = await runBlock<{
  keep(redlock: Redlock, name: string, owner: string): Promise<boolean>;
  giveUp(redlock: Redlock, name: string, owner: string): Promise<void>;
}>("docs/guides/hand-over.md", "owned-lock.ts");

const NAME = "document:7";
const TTL_MS = 120_000;

describe.each([1, 3])("on %i nodes", (nodes) => {
  let deployment: Deployment;
  beforeEach(() => {
    deployment = new Deployment(nodes);
  });

  const chance = new Chance(1);
  let tokens = 0;
  // `inspect` names a holder only if its token is as long as the inspector's own.
  const random = {
    uniform: () => chance.uniform(),
    token: () => String(++tokens).padStart(22, "t"),
  };
  const start = (options?: RedlockOptions) => deployment.redlock({ random, ...options });

  // Each request reaches a new process, unless a test names one.
  const keep = (owner: string, redlock = start()) =>
    deployment.run(guide.keep(redlock, NAME, owner));
  const giveUp = (owner: string) => deployment.run(guide.giveUp(start(), NAME, owner));
  const loseLocks = () => {
    for (const server of deployment.servers) server.flush();
  };

  it("any process extends an owned lock, which expires when its owner stops asking", async () => {
    for (let request = 0; request < 3; request++) {
      expect(await keep("ann")).toBe(true);
      await deployment.clock.advance(TTL_MS - 5_000);
      expect(await keep("bob")).toBe(false);
    }
    await deployment.clock.advance(5_000);
    expect(await keep("bob")).toBe(true);
  });

  it("only its owner releases an owned lock, and a repeated release leaves the next owner's lock alone", async () => {
    const first = start();
    await keep("ann", first);
    await giveUp("bob");
    expect(await keep("bob")).toBe(false);
    await giveUp("ann");
    expect(await keep("bob", first)).toBe(true);
    await giveUp("ann");
    expect(await keep("ann")).toBe(false);
  });

  it("a request without an owner neither takes nor releases a lock that has none", async () => {
    await deployment.run(start().acquire(NAME));
    await expect(keep(undefined as never)).rejects.toThrow("the owner is missing");
    await giveUp(undefined as never);
    expect(await keep("bob")).toBe(false);
  });

  it("an owner whose lock was lost does not get it back from the next owner", async () => {
    await keep("ann");
    loseLocks();
    expect([await keep("bob"), await keep("ann")]).toEqual([true, false]);
  });

  it("`keep` throws LEASE_LOST if the lock ends during the call, and may be called again", async () => {
    await keep("ann");
    const redlock = start();
    const stopLosing = redlock.on("acquired", loseLocks);
    await expect(keep("ann", redlock)).rejects.toMatchObject({ code: "LEASE_LOST" });
    stopLosing();
    expect(await keep("ann", redlock)).toBe(true);
  });

  it("`keep` and `giveUp` throw while Redis is down, and the owner still has the lock afterwards", async () => {
    await keep("ann");
    for (const server of deployment.servers) server.kill();
    await expect(keep("ann")).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
    await expect(giveUp("ann")).rejects.toThrow("Redis is down");
    for (const server of deployment.servers) server.restart({ persistence: "all" });
    expect([await keep("bob"), await keep("ann")]).toEqual([false, true]);
  });

  it("`keep` takes the lock if it is released right after the refusal", async () => {
    await keep("ann");
    const redlock = start();
    redlock.on("refused", loseLocks);
    expect(await keep("ann", redlock)).toBe(true);
  });

  it("`keep` asks only once for the lock of another owner", async () => {
    await keep("ann");
    const redlock = start();
    const refusals = heard(redlock, "refused");
    expect(await keep("bob", redlock)).toBe(false);
    expect(refusals).toHaveLength(1);
  });

  it("simultaneous requests of one owner all get the lock, even if they split the votes", async () => {
    for (let round = 0; round < 20; round++) {
      const requests = Array.from({ length: 6 }, () => guide.keep(start(), `${round}`, "ann"));
      expect(await deployment.run(Promise.all(requests))).not.toContain(false);
    }
  });

  it("`giveUp` throws if Redis goes down before the release", async () => {
    await keep("ann");
    const redlock = start();
    redlock.on("acquired", () => {
      for (const server of deployment.servers) server.kill();
    });
    const call = deployment.run(guide.giveUp(redlock, NAME, "ann"));
    await expect(call).rejects.toThrow("Redis is down");
  });

  it("`keep` cannot extend a lock on a Redlock with fencing, because its handle has no fencing token", async () => {
    const redlock = start({ fencing: true });
    await keep("ann", redlock);
    await expect(keep("ann", redlock)).rejects.toThrow("no fencing token");
  });

  it("of simultaneous requests on real servers, all of one owner get the lock, and none of the other", async () => {
    await using pool = await startServers(nodes);
    const connect = ({ url }: { url: string }) => {
      const client = new Redis(url);
      onTestFinished(() => client.disconnect());
      return ioredisNode(client);
    };
    const processes = [1, 2, 3].map(
      () => new Redlock(pool.servers.map(connect), { nodeTimeoutMs: 5_000 }),
    );
    const owners = ["ann", "bob", "ann", "bob", "ann", "bob", "ann", "bob"];
    for (let round = 0; round < 10; round++) {
      const name = `document:${round}`;
      const answers = await Promise.all(
        owners.map((owner, index) => guide.keep(processes[index % 3]!, name, owner)),
      );
      const winner = owners[answers.indexOf(true)];
      expect(winner).toBeDefined();
      expect(answers).toEqual(owners.map((owner) => owner === winner));
    }
  });
});
