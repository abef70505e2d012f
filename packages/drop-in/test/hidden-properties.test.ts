import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import Redlock5 from "../../redlock/src/index.ts";
import { ours as Redlock4 } from "../../redlock-4/test/packages.ts";
import { finish, useFakeTime } from "./fake-time.ts";
import { MemoryClient } from "./memory-client.ts";

useFakeTime();

const createFive = () => new Redlock5([new MemoryClient()]);
const createFour = () => new Redlock4([new MemoryClient()]);
const lockFive = () => finish(createFive().acquire(["a"], 1_000));
const lockFour = () => finish(Promise.resolve(createFour().lock("a", 1_000)));
const createStats = async () => (await lockFive()).attempts[0];

describe.each([
  { what: "a Redlock 5", name: "clients", create: createFive },
  { what: "a Redlock 4", name: "servers", create: createFour },
  { what: "a lock of redlock 5", name: "redlock", create: lockFive },
  { what: "a lock of redlock 4", name: "redlock", create: lockFour },
  { what: "the stats", name: "votesFor", create: createStats },
  { what: "the stats", name: "votesAgainst", create: createStats },
])("$name", ({ what, name, create }) => {
  const createOwner = async () => (await create()) as unknown as Record<string, unknown>;

  it(`\`${name}\` of ${what} is in a copy, and can be read through a Proxy or a prototype`, async () => {
    const owner = await createOwner();
    expect(owner[name]).toBeTypeOf("object");
    for (const other of [{ ...owner }, new Proxy(owner, {}), Object.create(owner)])
      expect(other[name]).toBe(owner[name]);
  });

  it(`setting \`${name}\` of ${what} changes no other object, and logs do not show the value`, async () => {
    const [owner, other] = [Object.seal(await createOwner()), await createOwner()];
    const before = other[name];
    owner[name] = "the-password";
    expect(owner[name]).toBe("the-password");
    expect(other[name]).toBe(before);
    expect(inspect(owner, { depth: null, showHidden: true })).not.toContain("the-password");
  });
});

it("locks and stats have their properties in the order of the originals", async () => {
  const keys = async (create: () => Promise<unknown>) =>
    Object.keys((await create()) as object).join(" ");
  expect(await keys(lockFive)).toBe("redlock resources value attempts expiration");
  expect(await keys(lockFour)).toBe("redlock resource value expiration attempts attemptsRemaining");
  expect(await keys(createStats)).toBe("membershipSize quorumSize votesFor votesAgainst");
});
