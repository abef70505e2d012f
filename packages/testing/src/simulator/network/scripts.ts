import { type Lease, ReadWriteLock, type RedisNode, type Redlock } from "@redlatch/core";
import { type MemoryNode, memoryNode } from "../../redis/memory-node.ts";
import { sha1Hex } from "../../redis/sha1.ts";
import type { MessageKind } from "../faults/fault.ts";

/** The class that is simulated: that of the core, or of a changed build. */
export type RedlockClass = typeof Redlock;

/** The commands with which a holder keeps its keys. */
export type Upkeep = "extension" | "repair";

/** The scripts of a build of the core. */
export interface Scripts {
  /** By text and by SHA-1. */
  readonly kinds: ReadonlyMap<string, MessageKind>;
  readonly upkeep: ReadonlyMap<string, Upkeep>;
  readonly texts: readonly string[];
  /** Scripts by which the restart guard asks an abstaining node about its marker. */
  readonly examining: ReadonlySet<string>;
}

const HOUR_MS = 3_600_000;

const known = new WeakMap<RedlockClass, Promise<Scripts>>();

/** Uses a build once, to find out which script has which purpose. */
export function recordScripts(Redlock: RedlockClass): Promise<Scripts> {
  return known.getOrInsertComputed(Redlock, () => learn(Redlock));
}

/** Uses a build once in every way. Each script gets the purpose of the step in which it is first sent. */
async function learn(Redlock: RedlockClass): Promise<Scripts> {
  const kinds = new Map<string, MessageKind>();
  const examining = new Set<string>();
  let kind: MessageKind = "other";
  const connect = (memory: MemoryNode): RedisNode => ({
    name: memory.name,
    async send(command) {
      if (command[0] !== "EVAL") throw new Error("NOSCRIPT");
      const text = command[1] as string;
      if (kind === "other") examining.add(text);
      kinds.getOrInsert(text, kind);
      return memory.execute(command);
    },
  });

  const node = memoryNode();
  await new Redlock([connect(node)], {
    restartGuard: { maxTtlMs: 10_000 },
    ttlMs: 10_000,
  }).trustNodes();
  const redlock = new Redlock([connect(node)]);
  kind = "acquire";
  const lease = await redlock.acquire("lesson");
  kind = "extend";
  await lease.extend();
  kind = "look";
  await redlock.inspect("lesson");
  const restored = await redlock.restore(lease.handOver());
  kind = "release";
  await restored.release();
  await redlock.close({ graceMs: 0 });

  // The second task reuses the keys of the first. These options let it do so even if this process is paused meanwhile.
  kind = "check";
  const busy = new Redlock([connect(memoryNode())], {
    ttlMs: HOUR_MS,
    retryDelayMs: HOUR_MS,
    onNodeListMismatch: "ignore",
  });
  const first = await busy.acquire("lesson");
  // It is not awaited, because a changed build may never wake it.
  busy.acquire("lesson", { waitMs: HOUR_MS }).catch(() => {});
  await first.release();
  await busy.close({ graceMs: 0 });

  // A repair sets keys, like an acquisition. The node that lacks the key answers after the majority, so that even a
  // changed build which counts votes wrongly keeps its lease.
  kind = "acquire";
  const forgetful = memoryNode();
  const repairing = new Redlock([memoryNode(), memoryNode(), forgetful].map(connect));
  const incomplete = await repairing.acquire("lesson");
  forgetful.execute(["DEL", "lock:lesson"]);
  await incomplete.extend();
  // The repair is sent in the background, while the second extension runs.
  await incomplete.extend();
  await repairing.close({ graceMs: 0 });

  const texts = [...kinds.keys()];
  for (const text of texts) kinds.set(sha1Hex(text), kinds.get(text) as MessageKind);
  const upkeep = new Map([
    ...(await learnUpkeep(Redlock, (redlock) => redlock.acquire("lesson"))),
    ...(await learnUpkeep(Redlock, (redlock) =>
      new ReadWriteLock(redlock, "lesson").read.acquire(),
    )),
  ]);
  return { kinds, upkeep, texts, examining };
}

/**
 * Extends a lease whose keys one node has lost. The first script after that is the extension, and the second the
 * repair.
 */
async function learnUpkeep(
  Redlock: RedlockClass,
  acquire: (redlock: Redlock) => Promise<Lease>,
): Promise<Map<string, Upkeep>> {
  const texts = new Set<string>();
  const forgetful = memoryNode();
  const connect = (memory: MemoryNode): RedisNode => ({
    name: memory.name,
    async send(command) {
      if (command[0] !== "EVAL") throw new Error("NOSCRIPT");
      texts.add(command[1] as string);
      return memory.execute(command);
    },
  });
  const nodes = [memoryNode(), memoryNode(), forgetful].map(connect);
  const redlock = new Redlock(nodes, { ttlMs: HOUR_MS, onNodeListMismatch: "ignore" });
  const lease = await acquire(redlock);
  forgetful.flush();
  texts.clear();
  await lease.extend();
  await lease.extend();
  const [extension = "", repair = ""] = texts;
  await redlock.close({ graceMs: 0 });
  return new Map([
    [extension, "extension"],
    [sha1Hex(extension), "extension"],
    // A repair is always sent with its text.
    [repair, "repair"],
  ]);
}
