import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished } from "vitest";
import { instrument } from "../src/index.ts";
import { Telemetry } from "./telemetry.ts";

it("keys that come back after a restart show as one acquisition and one loss", async () => {
  const telemetry = new Telemetry();
  telemetry.start();
  onTestFinished(() => telemetry.stop());
  await using pool = await startServers(1);
  const server = pool.servers[0]!;
  const client = new Redis(server.url).on("error", () => {});
  onTestFinished(() => client.disconnect());
  const redlock = new Redlock([ioredisNode(client)]);
  onTestFinished(() => redlock.close());
  instrument(redlock);

  const working = redlock.using("a", async (lease) => {
    await server.restart();
    await expect.poll(() => server.command("GET", "lock:a")).toBe(lease.token);
  });
  await expect(working).rejects.toMatchObject({ code: "LEASE_LOST" });

  expect(await telemetry.values("redlatch.held")).toEqual({ "": 0 });
  expect(await telemetry.values("redlatch.acquire.duration")).toEqual({ "outcome=acquired": 1 });
  expect(await telemetry.values("redlatch.hold.duration")).toEqual({ "outcome=lost": 1 });
  const spans = telemetry.spans().map(({ name }) => name);
  expect(spans.sort()).toEqual(["redlatch.acquire", "redlatch.lost"]);
});
