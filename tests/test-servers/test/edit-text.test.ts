import { expect, it } from "vitest";
import { editText } from "../src/edit-text.ts";

const EXAMPLE = "// job.ts\nsleep(10);\nsleep(20);";

it("editText replaces the first occurrence, or all of them if the pattern is global", () => {
  expect(editText(EXAMPLE, ["sleep(", "wait("])).toBe("// job.ts\nwait(10);\nsleep(20);");
  expect(editText(EXAMPLE, [/sleep/, "wait"])).toBe("// job.ts\nwait(10);\nsleep(20);");
  expect(editText(EXAMPLE, [/sleep/g, "wait"])).toBe("// job.ts\nwait(10);\nwait(20);");
});

it("a replacement of editText can refer to the match and its groups, or be a function", () => {
  expect(editText("sleep(10)", [/sleep\((\d+)\)/, "log($1), $&"])).toBe("log(10), sleep(10)");
  expect(editText("10s", [/(\d+)s/, (_, seconds) => `${seconds}000ms`])).toBe("10000ms");
});

it("editText applies each edit to the result of the one before", () => {
  expect(editText("a", ["a", "b"], ["b", "c"])).toBe("c");
});

it("editText finds a global pattern that has been used before", () => {
  const pattern = /job/g;
  pattern.test(EXAMPLE);
  expect(editText("job", [pattern, "task"])).toBe("task");
});

it.each([
  ["sleep(.0)", "`sleep(.0)`"],
  [/sleep\(30\)/g, "/sleep\\(30\\)/g"],
])("editText names the missing pattern %s, and quotes the text as it was", (pattern, shown) => {
  expect(() => editText(EXAMPLE, ["job.ts", "task.ts"], [pattern, ""])).toThrow(
    `Cannot replace ${shown}, because the text does not contain it. Update the test's edit. The text begins:\n${EXAMPLE}`,
  );
});

it("editText says if an earlier edit has removed a pattern", () => {
  expect(() => editText(EXAMPLE, ["10", "1"], ["10", "2"])).toThrow(
    "an earlier edit has removed it",
  );
});
