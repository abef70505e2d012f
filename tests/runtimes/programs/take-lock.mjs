import { Redlock } from "redlatch";

/** Takes one lock, and returns what a rival gets meanwhile and afterwards. */
export async function takeLock(connect, servers) {
  const connections = await Promise.all(servers.map((server) => connect(server)));
  const nodes = connections.map(({ node }) => node);
  const options = { ttlMs: 60_000, nodeTimeoutMs: 20_000 };
  const [holder, rival] = [new Redlock(nodes, options), new Redlock(nodes, options)];

  const meanwhile = await holder.using("a", () => rival.tryUsing("a", () => "locked"));
  const afterwards = await rival.using("a", () => "locked");

  await Promise.all([holder.close(), rival.close()]);
  await Promise.all(connections.map(({ close }) => close()));
  return { meanwhile, afterwards };
}
