import { expect, it, vi } from "vitest";
import { main } from "../src/main.ts";

it.each([
  { args: ["--qick"], fault: /'--qick'/ },
  { args: ["hand-over"], fault: /'hand-over'/ },
  { args: ["--only", "hand-ovr"], fault: /^no scenario's name contains hand-ovr/ },
  { args: ["--only", "usage", "--skip", "usage"], fault: /^nothing is left to run/ },
])("the benchmark program refuses $args with the reason and the usage", async ({ args, fault }) => {
  const printed = vi.spyOn(console, "error").mockImplementation(() => {});
  try {
    expect(await main(args)).toBe(2);
    expect(printed).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(fault));
    expect(printed).toHaveBeenCalledExactlyOnceWith(
      expect.stringContaining("pnpm bench [options]"),
    );
  } finally {
    printed.mockRestore();
  }
});
