import { expect, it } from "vitest";
import { createHomeWithClone, expectProof, listSteps } from "../src/demo.ts";
import { readBlocks } from "../src/documents.ts";
import { createNewUser } from "../src/new-user.ts";

it("the README's demo works in a fresh clone with only Node and npm, and a second time", async () => {
  const { home, clone } = await createHomeWithClone();
  const runAsNewUser = await createNewUser(home);
  const [command] = readBlocks("README.md", "Try and test")[0]!.split("\n");
  expect(command).toMatch(/^npm run demo /);

  const first = await runAsNewUser(clone, command!);
  expectProof(first.stdout);
  expect(listSteps(first.stderr)).toEqual(["Installing", "Building"]);

  const second = await runAsNewUser(clone, "npm run demo -- --seconds 6");
  expectProof(second.stdout);
  expect(listSteps(second.stderr)).toEqual([]);
});
