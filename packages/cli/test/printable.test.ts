import { expect, it } from "vitest";
import { run } from "../src/program.ts";
import { jsonLine, printable } from "../src/terminal/printable.ts";
import { captureTerminal } from "./capture.ts";

it.each([
  ["redis://:s3cret@host:6379", "redis://***@host:6379"],
  ['rediss://user:1/"s3cret@host', "rediss://***@host"],
  ["https://:s3cret/s3cret=@host", "https://***@host"],
  ["{https://s3cret@host}#0", "{https://***@host}#0"],
  ['"redis://:s3cret…" is held', '"redis://***…" is held'],
  ['"unix:///redis.sock?password=s3@cret"', '"unix:///redis.sock?password=***"'],
  ["redis://host?sentinelPassword=s3cret&db=1", "redis://host?sentinelPassword=***&db=1"],
  ["page:https://example.com:8080/@ann", "page:https://example.com:8080/@ann"],
  ['"redis://host" is held by ann@laptop', '"redis://host" is held by ann@laptop'],
])("text and JSON show %s as %s", (text, shown) => {
  expect(printable(text)).toBe(shown);
  expect(JSON.parse(jsonLine({ locks: [{ text }] }))).toEqual({ locks: [{ text: shown }] });
});

/** Clears the screen in two ways, forges a line, and reverses the text. */
const HOSTILE = "x\u001b[2J\u009b2J\r\nforged\u202ey";

async function readOutput(...args: string[]): Promise<string> {
  const terminal = captureTerminal();
  await run(args, terminal);
  return terminal.text();
}

function expectNoControls(output: string): void {
  expect(output).toContain("error: ");
  expect(output).not.toMatch(/(?!\n)[\p{Cc}\p{Bidi_Control}]|\nforged/u);
}

// No command has servers, so each ends with an error, even if it accepts the value.
it.each([
  ["run", "job"],
  ["elect", "job"],
  ["list"],
  ["status", "job"],
  ["release", "job"],
  ["watch", "job"],
  ["doctor"],
  ["demo"],
])("redlatch %s prints no control characters from the value of any option", async (...command) => {
  const help = await readOutput(...command, "--help");
  const options = help.match(/--[a-z-]+(?= <)/g) ?? [];
  expect(options).toContain("--nodes");
  for (const option of options) expectNoControls(await readOutput(...command, option, HOSTILE));
});

it.each([[HOSTILE], [`-${HOSTILE}`], ["list", `--${HOSTILE}`], ["list", "a", HOSTILE]])(
  "redlatch prints no control characters from an unknown argument: %#",
  async (...args) => expectNoControls(await readOutput(...args)),
);

it("a suggestion stays on a line of its own", async () => {
  expect(await readOutput("list", "--jsn")).toBe(
    "error: unknown option '--jsn'\n(Did you mean --json?)\n",
  );
});
