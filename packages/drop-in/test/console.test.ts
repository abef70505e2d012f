import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { Acquisition, endLease } from "../src/acquisition.ts";

it("the release of a lost lock prints nothing, because programs for the replaced packages have no lease", async () => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const node = memoryNode();
  const lease = await new Acquisition([node]).attempt(["a"]);
  node.flush();
  endLease(lease, false);
  expect(await lease.release()).toBe("expired");
  expect(warn).not.toHaveBeenCalled();
});
