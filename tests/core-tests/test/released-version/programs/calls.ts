// A program as users write them: makes the usual calls, and prints their results.
import {
  defineNode,
  FenceGate,
  fenceGuard,
  isRedlockError,
  LeaseLostError,
  Redlock,
  type RedlockEvents,
  ResourceHeldError,
} from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

const clients = process.argv.slice(2).map((url) => new Redis(url));
const nodes = clients.map((client, index) => ioredisNode(client, { name: `node-${index}` }));
// A new process on a busy machine takes its time to connect.
const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 0, owner: "calls" };
const redlock = new Redlock(nodes, options);
const other = new Redlock(nodes, options);

const events: string[] = [];
const names = ["acquired", "extended", "lost", "released"] as const;
for (const name of names) {
  redlock.on(name, ({ resources }: RedlockEvents[typeof name]) =>
    events.push(`${name} ${resources}`),
  );
}

await record("using", () => redlock.using("job", async (lease) => lease.isHeld()));
await record("using with options", () =>
  redlock.using("job", { ttlMs: 20_000 }, async (lease) => lease.remainingMs() < 20_000),
);
await record("using whose work throws", () =>
  redlock.using("job", async () => {
    throw new Error("the work's own");
  }),
);

const lease = await redlock.acquire(["b", "a", "b"]);
await record("lease", () => [lease.resources, lease.votes.length >= 2, lease.signal.aborted]);
await record("toJSON", () =>
  Object.fromEntries(Object.entries(lease.toJSON()).map(([name, value]) => [name, typeof value])),
);
await record("acquire what is held", () => other.acquire("a"));
await record("isRedlockError", () => other.acquire("a").catch((error) => isRedlockError(error)));
await record("the holder's label", () =>
  other.acquire("a").catch((error) => error instanceof ResourceHeldError && error.owner),
);
await record("tryAcquire what is held", () => other.tryAcquire("a"));
await record("tryUsing what is held", async () => (await other.tryUsing("a", () => 1)).ran);
await record("tryUsing what is free", () => other.tryUsing("free", () => 1));
await record("inspect", async () => {
  const { verdict, holder, nodes } = await other.inspect("a");
  return [verdict, holder?.owner, nodes.length];
});
await record("extend", () => lease.extend(40_000));
await record("extend by", () => lease.extend({ addMs: 1_000 }));
await record("release", () => lease.release());
await record("release again", () => lease.release());
await record("assertHeld after release", () => lease.assertHeld());
await record("extend after release", () =>
  lease.extend().catch((error) => error instanceof LeaseLostError),
);

const forced = await redlock.acquire("forced");
await record("forceRelease", () => other.forceRelease("forced"));
await record("extend what is gone", () => forced.extend());
await record("its signal", () => forced.signal.aborted);

await record("a fencing token at the gate", async () => {
  const gate = new FenceGate();
  const fenced = await redlock.acquire("fenced", { fencing: true });
  gate.pass("fenced", fenced.fencingToken);
  await fenced.release();
  gate.pass("fenced", fenced.fencingToken - 1);
});
await record("a fence in Redis", async () => {
  const [first] = clients as [Redis];
  const write = (token: number) =>
    first
      .eval(fenceGuard("return 1"), 1, "fence", token)
      .catch(({ message }) => message.split(" ")[0]);
  return [await write(7), await write(6), await first.get("fence")];
});
await record("an option that does not exist", () => new Redlock(nodes, { ttl: 1 } as object));
await record("an option out of range", () => redlock.acquire("a", { ttlMs: 1 }));
await record("a node of one's own", () => {
  const [first] = clients as [Redis];
  const own = defineNode("own", ([name, ...args]) => first.call(name, ...args));
  return new Redlock([own], { ...options, keyPrefix: "own:" }).using("own", () => "locked");
});

await redlock.close();
await record("acquire after close", () => redlock.acquire("a"));
await other.close();
for (const client of clients) client.disconnect();
await record("events", () => events.sort());
printResults();
