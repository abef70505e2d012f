import { setTimeout as sleep } from "node:timers/promises";
import { Election, ReadWriteLock } from "@redlatch/core";
import type { RealServer } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { allAdapters } from "../harness/adapters.ts";
import { Testbed } from "../harness/testbed.ts";

/** By the code with which the server then rejects writes. */
const FAULTS: Record<string, (server: RealServer, other: RealServer) => Promise<unknown>> = {
  OOM: (server) => server.command("CONFIG", "SET", "maxmemory", "1"),
  READONLY: (server, other) => server.command("REPLICAOF", "127.0.0.1", String(other.port)),
  NOREPLICAS: (server) => server.command("CONFIG", "SET", "min-replicas-to-write", "1"),
};

for (const harness of allAdapters(10_000)) {
  describe(harness.title, () => {
    const bed = new Testbed(harness, 1);

    it.each(Object.entries(FAULTS))(
      "a candidate names the server that rejects its locks with %s, and does not blame the password",
      async (code, fail) => {
        const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
        onTestFinished(() => warn.mockRestore());
        const { servers } = await bed.startMore(1);
        const redlock = bed.redlock(await bed.connectedNodes(servers));
        await fail(servers[0]!, bed.servers[0]!);

        const shutdown = new AbortController();
        const running = new Election(redlock, "a").run(() => {}, { signal: shutdown.signal });
        await expect.poll(() => warn.mock.calls, { timeout: 15_000 }).toHaveLength(1);
        shutdown.abort();
        await running;
        const [line] = warn.mock.calls[0]!;
        expect(line).toContain(`:${servers[0]!.port} rejects locks (`);
        expect(line).toContain(code);
        expect(line).not.toContain("password");
      },
    );

    it("a full server is named although it still grants read locks", async () => {
      const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
      onTestFinished(() => warn.mockRestore());
      const { servers } = await bed.startMore(1);
      const redlock = bed.redlock(await bed.connectedNodes(servers));
      const { read } = new ReadWriteLock(redlock, "document");
      await servers[0]!.command("CONFIG", "SET", "maxmemory", "1");

      for (let step = 0; step < 150 && warn.mock.calls.length === 0; step++) {
        await expect(redlock.tryAcquire("a")).rejects.toThrow("OOM");
        await read.using(() => sleep(100));
      }
      expect(warn.mock.calls).toEqual([[expect.stringMatching(/rejects locks .*OOM/)]]);
    });
  });
}
