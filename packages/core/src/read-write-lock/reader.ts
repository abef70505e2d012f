import { READERS_PREFIX, siblingKey, WAITING_PREFIX } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import {
  READER_ACQUIRE,
  READER_EXTEND,
  READER_READ,
  READER_RELEASE,
  READER_REPAIR,
} from "../lua/scripts.generated.ts";
import type { Script } from "../nodes/script.ts";
import type { BuildCommand, Primitive } from "../quorum/primitive.ts";

/** The key of a lock, and that of its readers. */
export const readerKeys = (node: RedisNode, key: string): readonly string[] => [
  key,
  siblingKey(node, READERS_PREFIX, key),
];

/** The key that exists while writers wait for readers to leave. */
export const waitingKey = (node: RedisNode, key: string): string =>
  siblingKey(node, WAITING_PREFIX, key);

/** One of any number of readers. They keep the mutex of the same name taken, so a writer is an ordinary holder. */
export function createReader(name: string, { keyPrefix }: Settings): Primitive {
  const key = keyPrefix + name;
  const build =
    (script: Script): BuildCommand =>
    (node, { value }, ms) => ({ script, keys: readerKeys(node, key), args: [value, String(ms)] });
  return {
    resources: Object.freeze([name]),
    key,
    channels: [key],
    queues: [`${key}\0readers`],
    lines: [key],
    capacity: Infinity,
    hasSeveralHolders: true,
    isReader: true,
    sharesAttempts: true,
    // Readers do not wait for each other, so there is nothing to pass on.
    mayFollow: () => false,
    label: "a read lock",
    acquire: (node, { value }, ms) => ({
      script: READER_ACQUIRE,
      keys: [...readerKeys(node, key), waitingKey(node, key)],
      args: [value, String(ms)],
    }),
    repair: build(READER_REPAIR),
    extend: build(READER_EXTEND),
    release: build(READER_RELEASE),
    read: build(READER_READ),
  };
}
