import { requireProgram } from "@redlatch/test-servers";
import { describe, expect, it, vi } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { nodeRedis } from "../harness/node-redis.ts";
import { Testbed } from "../harness/testbed.ts";

const ADVICE = "add +evalsha +eval to the user's ACL";

for (const harness of [ioredis(10_000), nodeRedis(10_000)]) {
  describe(harness.title, () => {
    const bed = new Testbed(harness, 1);

    it.each([
      ["redis-6", "-@scripting"],
      ["redis-server", "-evalsha"],
      ["redis-8", "-eval"],
      ["valkey", "-@scripting"],
    ] as const)(
      "on %s with %s, errors and the warning say what to allow, and do not blame the password",
      async (name, rule) => {
        using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
        const { servers } = await bed.startMore(1, { program: requireProgram(name) });
        await servers[0]!.command("ACL", "SETUSER", "default", rule);
        const redlock = bed.redlock(await bed.connectedNodes(servers), { nodeTimeoutMs: 5_000 });

        await expect(redlock.acquire("a", { waitMs: 1_000 })).rejects.toMatchObject({
          reason: "configuration",
          message: expect.stringContaining(ADVICE),
        });
        await expect(redlock.acquire("a", { fencing: true })).rejects.toThrow(ADVICE);
        await expect.poll(() => warn.mock.calls).toEqual([[expect.stringContaining(ADVICE)]]);
        expect(warn.mock.calls.join()).not.toContain("password");
      },
    );
  });
}
