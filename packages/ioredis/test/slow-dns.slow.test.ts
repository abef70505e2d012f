import dns from "node:dns";
import { Redlock } from "@redlatch/core";
import { startSentinel } from "@redlatch/test-servers";
import { expect, it, onTestFinished, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers } from "./drivers.ts";

/** A resolver asks the second name server after five seconds. */
const LOOKUP_MS = 5_050;

function lookUpSlowly(
  _host: string,
  { all }: dns.LookupOptions,
  callback: (error: null, address: string | dns.LookupAddress[], family: number) => void,
): void {
  const address = "127.0.0.1";
  setTimeout(() => callback(null, all ? [{ address, family: 4 }] : address, 4), LOOKUP_MS);
}

it("locks work on a server and behind a Sentinel while the first name server is dead", async () => {
  const { servers, sentinel, stop } = await startSentinel();
  onTestFinished(stop);
  const lookup = vi.spyOn(dns, "lookup").mockImplementation(lookUpSlowly as never);
  onTestFinished(() => lookup.mockRestore());
  const host = "redis.test";
  const clients = drivers.flatMap(({ Redis }) => [
    new Redis({ host, port: servers[0].port }),
    new Redis({ name: "main", sentinels: [{ host, port: sentinel.port }] }),
  ]);
  const calls = clients.map((client, index) =>
    new Redlock([ioredisNode(closing(client))], { onNodeListMismatch: "ignore" })
      .using(`lock ${index}`, { waitMs: 30_000 }, () => "ran")
      .catch((error) => error.message),
  );
  expect(await Promise.all(calls)).toEqual(clients.map(() => "ran"));
});
