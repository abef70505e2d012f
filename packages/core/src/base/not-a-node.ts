/** The property that identifies each driver's clients, and the adapter for them. */
const ADAPTERS: readonly (readonly [member: string, adapter: string])[] = [
  ["isCluster", "ioredisNode(client) of @redlatch/ioredis"],
  ["isOpen", "nodeRedisNode(client) of @redlatch/redis"],
  ["createScript", "upstashNode(client) of @redlatch/upstash"],
];

/**
 * Says what was passed in place of a node, and what to use instead. Names the class of a value and not its text, which
 * may be a URL with a password.
 */
export function describeNotANode(value: unknown): string {
  const [
    ,
    adapter = "an adapter, such as ioredisNode(new Redis(url)), or memoryNode() of @redlatch/testing",
  ] = ADAPTERS.find(([member]) => Object(value)[member] !== undefined) ?? [];
  return `${value?.constructor.name ?? value}: use ${adapter}`;
}
