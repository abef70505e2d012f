import { expect, it, vi } from "vitest";
import { main } from "../src/main.ts";

it.each([
  { args: ["--qick"], fault: /'--qick'/ },
  { args: ["hand-over"], fault: /'hand-over'/ },
  { args: ["--only", "hand-ovr"], fault: /^no scenario's name contains hand-ovr/ },
  { args: ["--only", "usage", "--skip", "usage"], fault: /^nothing is left to run/ },
  { args: ["--locks", "1000"], fault: /^--locks, .* need --only scale-leases/ },
  { args: ["--only", "scale", "--locks", "1,000"], fault: /^--locks must be .* but is "1,000"/ },
  { args: ["--only", "scale", "--servers", "0"], fault: /^--servers must be a whole number/ },
  { args: ["--only", "scale", "--libraries", "redlock 4"], fault: /^--libraries has "redlock 4"/ },
  { args: ["--only", "scale", "--libraries", ""], fault: /^--libraries has ""/ },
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
