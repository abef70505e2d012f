// Prints how many bytes of the heap each held lock takes, before and after its first automatic extension.

import { setImmediate } from "node:timers/promises";
import { defineNode, Redlock } from "@redlatch/core";
import { collectGarbage } from "@redlatch/test-servers";
import { virtualClock } from "@redlatch/testing";

const LOCKS = 4_000;
const TTL_MS = 9_000;

const clock = virtualClock();
let commands = 0;
async function grantAll() {
  commands++;
  return 1;
}
const redlock = new Redlock([defineNode("a", grantAll, { ordered: true })], {
  clock,
  ttlMs: TTL_MS,
  onNodeListMismatch: "ignore",
});

const forever = new Promise<never>(() => {});
const work = () => forever;

async function holdLocks(prefix: string) {
  for (let index = 0; index < LOCKS; index++) redlock.using(`${prefix}-${index}`, work);
  await setImmediate();
}

const extendAll = () => clock.advance(TTL_MS / 2);

async function measureHeap() {
  await collectGarbage();
  return process.memoryUsage().heapUsed;
}

// The first locks also pay for compiled code, and 500 of them for timers of their own.
await holdLocks("first");
await extendAll();
const startBytes = await measureHeap();
await holdLocks("second");
const acquiredBytes = ((await measureHeap()) - startBytes) / LOCKS;
commands = 0;
await extendAll();
const extendedBytes = ((await measureHeap()) - startBytes) / LOCKS;
if (commands < 2 * LOCKS) throw new Error(`only ${commands} extensions were sent`);
console.log(JSON.stringify({ acquiredBytes, extendedBytes }));
