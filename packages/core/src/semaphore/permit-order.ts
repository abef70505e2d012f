import type { Random } from "../runtime/random.ts";

/* Which permits an attempt asks for, and in which order. A node grants the first ones that are free. */

/** How many permits a call asks for first. With half of them taken, one call in a thousand has to ask for all. */
const SAMPLE_SIZE = 10;

/** A call for several permits asks for this many more for each further one, which keeps its chance about as high. */
const SAMPLE_GROWTH = 4;

/** Draws the permits for the first attempt of a call. They are spread over the whole semaphore. */
export function drawSample(capacity: number, weight: number, random: Random): readonly number[] {
  const size = Math.min(capacity, SAMPLE_SIZE + SAMPLE_GROWTH * (weight - 1));
  const first = Math.floor(random.uniform() * capacity);
  const stride = Math.floor(capacity / size);
  return Array.from(
    { length: size },
    (_, index) => (first + Math.floor((index + random.uniform()) * stride)) % capacity,
  );
}

/**
 * Moves the permits to the end that a node has passed over, because they are taken there. The nodes are likely to agree
 * on the others.
 *
 * @param grants - For each node: the permits that it has granted, in the order in which they were asked for.
 */
export function postponeTaken(
  order: readonly number[],
  grants: readonly (readonly number[])[],
): readonly number[] {
  const taken = new Set<number>();
  for (const grant of grants) {
    const granted = new Set(grant);
    const examined = order.slice(0, order.indexOf(grant.at(-1) as number));
    for (const permit of examined) if (!granted.has(permit)) taken.add(permit);
  }
  return [
    ...order.filter((permit) => !taken.has(permit)),
    ...order.filter((permit) => taken.has(permit)),
  ];
}

/** Lists all permits of a semaphore, with the preferred ones first. */
export function listAll(capacity: number, preferred: readonly number[]): readonly number[] {
  const [first = 0] = preferred;
  const all = Array.from({ length: capacity }, (_, index) => (first + index) % capacity);
  return [...new Set([...preferred, ...all])];
}
