import { Redis } from "ioredis";
import { ioredisNode } from "redlatch/ioredis";

export function connect({ url }) {
  const client = new Redis(url);
  return { node: ioredisNode(client), close: () => client.disconnect() };
}
