import { createClient } from "redis";
import { nodeRedisNode } from "redlatch/redis";

export async function connect({ url }) {
  const client = createClient({ url });
  client.on("error", () => {});
  await client.connect();
  return { node: nodeRedisNode(client), close: () => client.destroy() };
}
