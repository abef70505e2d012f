import { Redis } from "@upstash/redis";
import { expect, it, vi } from "vitest";
import { upstashNode } from "../src/index.ts";

it("the adapter warns once of an option of the Redlock, but not of its client's configuration", () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const configuration = { url: "http://127.0.0.1:1", token: "unused", timeoutMs: 250 };
  const redis = new Redis(configuration);
  upstashNode(redis, configuration);
  for (const _ of [1, 2]) upstashNode(redis, { keyPrefix: "" } as object);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining("adapters ignore the option keyPrefix")],
  ]);
});
