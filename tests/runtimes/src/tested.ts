/** The drivers that each runtime is tested with. The table in docs/reference/adapters.md has to agree. */
export const tested = {
  Node: ["ioredis", "node-redis", "upstash", "fetch"],
  Deno: ["ioredis", "node-redis", "upstash", "fetch"],
  Bun: ["ioredis", "node-redis", "upstash", "fetch"],
  "workerd with `nodejs_compat`": ["ioredis", "node-redis"],
  "workerd without it": ["fetch", "upstash"],
} as const;

/** Drivers on `supervisedNode`, each of which is tested with only one runtime. */
export const testedSupervisedNodes = { Bun: "bun", Node: "glide" } as const;
