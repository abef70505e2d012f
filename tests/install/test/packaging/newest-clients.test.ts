import { expect, it } from "vitest";
import { pinnedVersions } from "../../src/pinned-versions.ts";

// Repeats the full tier's installations. From this folder, they get the newest clients and dependencies.
import "../aliases.test.ts";
import "../documented-commands.test.ts";
import "../install.test.ts";

it("the packaging tier pins no versions", () => {
  expect(pinnedVersions).toEqual({});
});
