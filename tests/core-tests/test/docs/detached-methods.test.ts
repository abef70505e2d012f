import { EventEmitter } from "node:events";
import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it } from "vitest";
import { readSection } from "../procedures/manual.ts";

const TABLE = readSection("operations/troubleshooting.md", "Other errors and warnings");

/** The message of Node.js in the row whose advice has these words. */
const findMessage = (advice: string) =>
  new RegExp(`Node: \`([^|]+)\` \\|[^|]+${advice}`).exec(TABLE)![1];

const redlock = new Redlock([memoryNode()]);

it.each(["assertHeld", "isHeld", "remainingMs", "extend", "release", "handOver"] as const)(
  "the troubleshooting page has the error of a destructured %s",
  async (name) => {
    const call = redlock.using(name, ({ [name]: method }): unknown => method());
    await expect(call).rejects.toThrow(findMessage("destructured"));
  },
);

it("the troubleshooting page has the error of a release that was passed as a listener", async () => {
  const call = redlock.using("a", (lease) =>
    new EventEmitter().on("close", lease.release).emit("close"),
  );
  await expect(call).rejects.toThrow(findMessage("callback"));
});
