import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, vi } from "vitest";

const TOO_LONG = "x".repeat(65_537);

it.each([
  ["token", { token: TOO_LONG }],
  ["owner", { owner: TOO_LONG }],
  ["resource", { resources: [TOO_LONG] }],
  ["resources", { resources: Array(4e9) }],
])(
  "restore refuses a handle with an oversized %s before it sends anything",
  async (name, field) => {
    const send = vi.fn();
    const handle = { resources: ["a"], token: "t", ttlMs: 1_000, heldSinceMs: 0, ...field };
    const error = await new Redlock([{ name: "a", send }]).restore(handle).catch((error) => error);
    expect(error).toBeInstanceOf(RangeError);
    expect(error.message).toContain(name);
    expect(error.message).not.toContain("xxx");
    expect(send).not.toHaveBeenCalled();
  },
);

it("restore opens a handle with the longest owner that a lease can have", async () => {
  await using redlock = new Redlock([memoryNode()]);
  const lease = await redlock.acquire("a", { owner: TOO_LONG.slice(1) });
  const restored = await redlock.restore(lease.handOver());
  expect(await restored.release()).toBe("released");
});
