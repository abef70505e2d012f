export { type BunNodeOptions, bunNode } from "./bun-node.ts";
export type { BunTlsOptions } from "./client.ts";
