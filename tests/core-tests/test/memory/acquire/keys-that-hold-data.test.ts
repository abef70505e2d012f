import { inspect } from "node:util";
import { Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { createSetup, heard } from "../test-setup.ts";

const SECRET = "4111-1111";

it.each([1, 3])(
  "an error hides the data under a lock's name, and says that the key never expires: %i nodes",
  async (nodes) => {
    const setup = createSetup(nodes);
    for (const { memory } of setup.nodes) memory.execute(["SET", "card", SECRET]);
    const redlock = setup.redlock({ keyPrefix: "" });
    const error = (await setup.failure(redlock.acquire("card", { waitMs: 1_000 }))) as Error;
    expect(error).toMatchObject({ code: "RESOURCE_HELD", remainingMs: undefined });
    expect(error.message).toMatch(/^"card" is taken by a key that never expires: .*key prefix/);
    expect(JSON.stringify(error)).toContain("denied");
    expect(JSON.stringify([error, error.message])).not.toContain(SECRET);
    expect(await setup.run(redlock.tryAcquire("card"))).toBeNull();
    const inspection = await setup.run(redlock.inspect("card"));
    expect(inspection).toMatchObject({ verdict: "held" });
    expect(JSON.stringify(inspection)).not.toContain(SECRET);
    for (const { memory } of setup.nodes) memory.execute(["DEL", "card"]);
  },
);

it.each([SECRET, "anna:secret", "sk_live_51H8xJ2eZvKYlo2C0aBcDeFg", '{"card":4111}'])(
  "an error hides data that expires, such as %j, and says how long it stays",
  async (data) => {
    const setup = createSetup(3);
    for (const { memory } of setup.nodes) memory.execute(["SET", "card", data, "PX", "5000"]);
    const redlock = new Redlock(setup.nodes, { clock: setup.clock, keyPrefix: "" });
    const attempts = heard(redlock, "attempt");
    const error = (await setup.failure(redlock.acquire("card", { waitMs: 0 }))) as Error;
    expect(error.message).toBe(
      '"card" is held (it expires in 5000 ms unless its holder extends it)',
    );
    const inspection = await setup.run(redlock.inspect("card"));
    expect(inspection).toMatchObject({ verdict: "held", holder: { remainingMs: 5_000 } });
    const told = inspect([error, attempts, inspection], { depth: 9, showHidden: true });
    expect(told).toContain("denied");
    for (const part of data.split(":")) expect(told).not.toContain(part);
    for (const { memory } of setup.nodes) memory.execute(["DEL", "card"]);
  },
);

it("an error and inspect() report the token and the owner of a lock's holder", async () => {
  const setup = createSetup(3);
  const create = () =>
    new Redlock(setup.nodes, { clock: setup.clock, keyPrefix: "", owner: "me: 1" });
  const lease = await setup.run(create().acquire("card"));
  expect(await setup.failure(create().acquire("card", { waitMs: 0 }))).toMatchObject({
    message: '"card" is held by me: 1 (it expires in 10000 ms unless its holder extends it)',
    votes: Array(3).fill({ token: lease.token, owner: "me: 1" }),
  });
  expect(await setup.run(create().inspect("card"))).toMatchObject({
    holder: { token: lease.token, owner: "me: 1" },
  });
  await setup.release(lease);
});

it("a hash under a lock's name causes an error that says what to do", async () => {
  const setup = createSetup(1);
  setup.node(0).memory.execute(["HSET", "card", "number", SECRET]);
  const error = await setup.failure(
    setup.redlock({ keyPrefix: "" }).acquire("card", { waitMs: 0 }),
  );
  expect(error).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    message: expect.stringMatching(/WRONGTYPE.*choose another name or key prefix/),
  });
  setup.node(0).memory.execute(["DEL", "card"]);
});
