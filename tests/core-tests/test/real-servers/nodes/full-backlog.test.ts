import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";

const bed = new Testbed(ioredis(6_000), 1);

it("a lock is free soon after a hang in which a full backlog has refused its undo", async () => {
  const [node] = await bed.connectedNodes();
  const redlock = bed.redlock([node!], { nodeTimeoutMs: 500 });
  redlock.on("nodeFailed", () => {});
  const signal = new AbortController().signal;
  const read = () => node!.send(["GET", "none"], { key: "none", signal }).catch(({ code }) => code);
  await bed.hang(1);
  read();
  // The backlog has its limit once the server has been silent for two seconds.
  await sleep(2_200);
  const refusal = redlock.tryAcquire("a").catch(({ code }) => code);
  for (let count = 0; count < 1_100; count++) read();
  expect(await refusal).toBe("QUORUM_UNREACHABLE");
  // The undo is repeated for as long as the TTL.
  await sleep(bed.ttlMs + 500);
  expect(await read()).toBe("NOT_SENT");

  await bed.resume();
  const server = bed.servers[0]!;
  // The server has now run the acquisition, which was sent first.
  await expect.poll(read, { timeout: 10_000 }).toBe(null);
  await expect.poll(() => server.command("EXISTS", "lock:a"), { timeout: 3_000 }).toBe(0);
});
