// Takes, extends and releases a lock by its owner. Prints the results.
import { extendByOwner, Redlock, releaseByOwner, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

// With one server, no result depends on the order of replies.
const client = new Redis(process.argv[2] as string);
const redlock = new Redlock([ioredisNode(client)], {
  nodeTimeoutMs: 10_000,
  outageWaitMs: Infinity,
});
const ann = { owner: "ann", ttlMs: 30_000 };
const calls = Object.entries({ tryAcquireOrExtendByOwner, extendByOwner, releaseByOwner });

async function recordEachCall(situation: string, options: typeof ann): Promise<void> {
  for (const [name, call] of calls)
    await record(`${name} ${situation}`, () => call(redlock, "page", options));
}

await record("take a free lock", () => tryAcquireOrExtendByOwner(redlock, "page", ann));
await recordEachCall("of another owner", { ...ann, owner: "bob" });
await recordEachCall("without an owner", { ttlMs: 30_000 } as never);
await recordEachCall("with an option of leases", { ...ann, autoExtend: true } as never);
await recordEachCall("of the owner", ann);
await record("extend a free lock", () => extendByOwner(redlock, "page", ann));
await record("release a free lock", () => releaseByOwner(redlock, "page", ann));

await new Promise((resolve) => client.once("end", resolve).disconnect());
await recordEachCall("without Redis", ann);
await redlock.close();
await recordEachCall("after close", ann);
printResults();
