const SLOT_COUNT = 16_384;
const CRC_POLYNOMIAL = 0x1021;
const CRC_TOP_BIT = 0x8000;

/** The most bytes that UTF-8 needs for one UTF-16 unit. */
const MAX_BYTES_PER_UNIT = 3;

/** Numbers of this length reach every slot. */
const SUFFIX_DIGITS = 6;

const findTag = createSearch(1);
const findSuffix = createSearch(SUFFIX_DIGITS);

/** Reused, because a new array for each key makes a lock on a Cluster take 5 % more CPU time. */
let bytes = new Uint8Array(0);

/** The hash tag of a key, or the whole key. */
const hashedPart = (key: string): string => /^[^{]*\{([^}]+)\}/.exec(key)?.[1] ?? key;

/** Computes the slot of a key in a Redis Cluster, by CRC16 (XMODEM). */
export function computeHashSlot(key: string): number {
  const text = hashedPart(key);
  const maxBytes = text.length * MAX_BYTES_PER_UNIT;
  if (bytes.length < maxBytes) bytes = new Uint8Array(maxBytes);
  // A shared encoder would keep the adapters from loading in Jest's jsdom, which has none.
  const { written } = new TextEncoder().encodeInto(text, bytes);
  let crc = 0;
  for (let index = 0; index < written; index++) {
    crc ^= (bytes[index] as number) << 8;
    for (let bit = 0; bit < 8; bit++)
      crc = crc & CRC_TOP_BIT ? (crc << 1) ^ CRC_POLYNOMIAL : crc << 1;
  }
  return crc & (SLOT_COUNT - 1);
}

/**
 * Returns `key` if it is in the slot of `lockKey`, and otherwise a name that is. That name is stored data.
 *
 * @param prefix - What the client puts before both.
 */
export function colocate(key: string, lockKey: string, prefix = ""): string {
  if (hashedPart(prefix + key) === hashedPart(prefix + lockKey)) return key;
  if (computeHashSlot(prefix + key) === computeHashSlot(prefix + lockKey)) return key;
  return renameIntoSlot(key, lockKey, prefix);
}

/**
 * Names a key that only this process uses, in the slot of `lockKey`. Clients without Cluster support also need that,
 * because a service may have shards behind one address. It computes a slot only if stray braces rule out a hash tag, so
 * that these clients work without TextEncoder, as in Jest's jsdom.
 *
 * @param prefix - What the client puts before both.
 */
export function nameTemporaryKey(lockKey: string, suffix: string, prefix = ""): string {
  const key = `${lockKey}:${suffix}`;
  if (hashedPart(prefix + key) === hashedPart(prefix + lockKey)) return key;
  return renameIntoSlot(key, lockKey, prefix);
}

function renameIntoSlot(key: string, lockKey: string, prefix: string): string {
  const name = key.replace(/[%{}]/g, encodeURIComponent);
  if (!prefix.includes("{")) {
    const hashed = hashedPart(prefix + lockKey);
    // A tag cannot contain `}`, so a number of the same slot takes its place.
    const tag = hashed.includes("}") ? findTag(computeHashSlot(prefix + lockKey)) : hashed;
    return `${name}{${tag}}`;
  }
  // After an unclosed `{` or a `{}`, no tag of ours counts. A CRC is linear, so a suffix can make up the difference.
  const padded = `${prefix}${name}%${"\0".repeat(SUFFIX_DIGITS)}`;
  return `${name}%${findSuffix(computeHashSlot(prefix + lockKey) ^ computeHashSlot(padded))}`;
}

/** Returns a function that finds the smallest number of a slot, padded to `digits`. It hashes each number once. */
function createSearch(digits: number): (slot: number) => string {
  const numbers = new Map<number, string>();
  let next = 0;
  return (slot) => {
    while (!numbers.has(slot)) {
      const number = `${next}`.padStart(digits, "0");
      next++;
      numbers.getOrInsert(computeHashSlot(number), number);
    }
    return numbers.get(slot) as string;
  };
}
