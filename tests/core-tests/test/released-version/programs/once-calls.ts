// Makes the usual calls of `once` and `forget`, and prints their results.
import { forget, once, Redlock, ResultNotStoredError } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { Redis } from "ioredis";
import { printResults, record } from "./record.ts";

const clients = process.argv.slice(2).map((url) => new Redis(url));
const nodes = clients.map((client) => ioredisNode(client));
const options = { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 20_000 };
const redlock = new Redlock(nodes, options);
const other = new Redlock(nodes, options);
const keep = { keepMs: 60_000 };

await record("the first caller", () => once(redlock, "token", keep, () => ({ token: "first" })));
await record("a later caller", () => once(other, "token", keep, () => ({ token: "second" })));
await record("forget", () => forget(other, "token"));
await record("a caller after forget", () => once(redlock, "token", keep, () => "third"));
await record("forget with options", () => forget(other, "unknown", { waitMs: 5_000 }));

await record("callers at the same time", async () => {
  const callers = [redlock, redlock, other, other];
  const results = await Promise.all(callers.map((caller) => once(caller, "page", keep, () => 7)));
  return [results.filter(({ ran }) => ran).length, results.map(({ value }) => value)];
});
await record("the work's lease", () =>
  once(redlock, "lease", keep, (lease) => [lease.resources, typeof lease.fencingToken]),
);
await record("a Date, as the runner gets it", async () => {
  const { value } = await once(redlock, "date", keep, () => new Date(0));
  return [typeof value, value];
});
await record("no value", async () => {
  const { value, ran } = await once(redlock, "nothing", keep, () => {});
  return [typeof value, ran];
});

await record("work that throws", () =>
  once(redlock, "failing", keep, () => {
    throw new RangeError("the work's own");
  }),
);
await record("the caller after work that threw", () => once(other, "failing", keep, () => 1));
await record("a value that is not JSON", () => once(redlock, "map", keep, () => new Map()));
await record("the error has that value", () =>
  once(redlock, "map", keep, () => new Map([["a", 1]])).catch(
    (error) => error instanceof ResultNotStoredError && [...(error.value as Map<string, number>)],
  ),
);

const charge = (fingerprint?: string) =>
  once(other, "charge", { ...keep, fingerprint }, () => "paid");
await record("a fingerprint", () => charge("12 EUR"));
await record("the same fingerprint", () => charge("12 EUR"));
await record("another fingerprint", () => charge("13 EUR"));
await record("no fingerprint", () => charge());

await record("a caller that does not wait for running work", () =>
  once(redlock, "slow", keep, () =>
    once(other, "slow", { ...keep, waitMs: 0 }, () => "ran").catch(({ code }) => code),
  ),
);
await record("keepMs out of range", () => once(redlock, "a", { keepMs: 1 }, () => 1));

await Promise.all([redlock.close(), other.close()]);
await record("once after close", () => once(redlock, "a", keep, () => 1));
for (const client of clients) client.disconnect();
printResults();
