import { Redis } from "@upstash/redis";
import { expect, it } from "vitest";
import { upstashNode } from "../src/index.ts";

it.each(["keyPrefix", "ttlMs", "minReplica"])(
  "the adapter refuses the option %s, but not its client's configuration",
  (name) => {
    const { signal } = new AbortController();
    const configuration = { url: "http://127.0.0.1:1", token: "unused", signal, timeoutMs: 250 };
    const redis = new Redis(configuration);
    expect(() => upstashNode(redis, { ...configuration, [name]: 1 })).toThrow(
      `${name} is not an option of an adapter`,
    );
  },
);
