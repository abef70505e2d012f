import { describe, expect, it } from "vitest";
import { runProgram } from "../src/run-program.ts";
import { node } from "../src/runtimes.ts";
import { startBoth } from "../src/servers.ts";
import { tested } from "../src/tested.ts";

// The oldest and the newest Node run all cases and scenarios.

describe.each([22, 24] as const)("Node %i", (major) => {
  it.each(tested[`Node ${major}`])(
    "a lock over %s excludes a rival until its release",
    async (driver) => {
      await using servers = await startBoth(1);
      const told = JSON.stringify({ driver, servers: servers.told });
      expect(JSON.parse(await runProgram(node(major), "one-lock.mjs", told))).toMatchObject({
        version: expect.stringMatching(`^${major}\\.`),
        meanwhile: { ran: false },
        afterwards: "locked",
      });
    },
  );
});
