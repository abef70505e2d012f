import { once, Redlock } from "redlatch";

/** Stores a value with `once`, and returns what the next call gets from Redis. */
export async function storeValue(connect, { servers: [server], value }) {
  const { node, close } = await connect(server);
  const redlock = new Redlock([node], { nodeTimeoutMs: 5_000 });
  try {
    await once(redlock, "a", { keepMs: 60_000 }, () => value);
    return await once(redlock, "a", { keepMs: 60_000 }, () => "again");
  } finally {
    await redlock.close();
    await close();
  }
}
