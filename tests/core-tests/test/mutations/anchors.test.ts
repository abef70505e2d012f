import { beforeAll, describe, expect, it } from "vitest";
import { Sources } from "../../tools/mutations/build.ts";
import { findDefinitions } from "../../tools/mutations/definitions.ts";
import {
  findPackage,
  type Mutation,
  mutate,
  type Package,
  type PackageSource,
} from "../../tools/mutations/mutation.ts";
import { MUTATIONS } from "../../tools/mutations/mutations.ts";

describe("the source", () => {
  let originals: Record<Package, PackageSource>;
  beforeAll(async () => {
    const sources = new Sources(new URL("../../../../packages/", import.meta.url));
    originals = { core: await sources.read("core"), connection: await sources.read("connection") };
  });

  for (const mutation of MUTATIONS) {
    it(`the source has exactly one place for the mutation ${mutation.name}`, () => {
      const original = originals[findPackage(mutation)];
      const { file, text } = mutate(mutation, original);
      expect(text).not.toBe(original.files.get(file));
    });
  }
});

describe("a mutation", () => {
  const source = (text: string): PackageSource => ({
    files: new Map([["lock.ts", text]]),
    definitions: findDefinitions("lock.ts", text),
  });
  const mutation = {
    name: "the check",
    where: "Lock.take",
    anchor: "if ($isFree($key, $now)) this.#$set($key);",
    replacement: "this.#$set($key);",
  } as Mutation;

  it("a mutation finds its place even if names and line breaks have changed", () => {
    const { text } = mutate(
      mutation,
      source("class Lock { take() { if (canTake(\n  name,\n  time,\n)) this.#write(name); } }"),
    );
    expect(text).toBe("class Lock { take() { this.#write(name); } }");
  });

  it("a mutation requires that equal names in its anchor stand for the same thing", () => {
    const other = "class Lock { take() { if (isFree(a, now)) this.#set(b); } }";
    expect(() => mutate(mutation, source(other))).toThrow("occurs 0 times in Lock.take");
  });

  it("a mutation says so if its anchor is not unique", () => {
    const line = "if (isFree(key, now)) this.#set(key);";
    const twice = `class Lock { take() { ${line} ${line} } }`;
    expect(() => mutate(mutation, source(twice))).toThrow("occurs 2 times");
  });

  it("every mutation has its own name", () => {
    expect(new Set(MUTATIONS.map(({ name }) => name)).size).toBe(MUTATIONS.length);
  });
});
