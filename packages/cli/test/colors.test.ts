import { expect, it } from "vitest";
import { createColors, wantsColors } from "../src/demo/view/colors.ts";

it.each([
  [{}, "linux", true],
  [{ NO_COLOR: "1" }, "linux", false],
  [{ NO_COLOR: "" }, "linux", true],
  [{ NO_COLOR: "1", FORCE_COLOR: "1" }, "linux", false],
  [{ TERM: "dumb" }, "linux", false],
  [{ TERM: "dumb", FORCE_COLOR: "1" }, "linux", true],
  [{ TERM: "dumb", CI: "true" }, "linux", true],
  [{ TERM: "dumb" }, "win32", true],
] as const)("with the variables %o on %s, a terminal gets colours: %s", (env, platform, wants) => {
  expect(wantsColors(env, platform)).toBe(wants);
});

it("a text gets its colour only if colours are enabled, whatever the process's own output is", () => {
  expect(createColors(true).red("lost")).toBe("\x1b[31mlost\x1b[39m");
  expect(createColors(false).red("lost")).toBe("lost");
});
