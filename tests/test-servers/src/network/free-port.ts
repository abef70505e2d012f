import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";

/** Never used, because other people's Redis servers listen there and tests delete all keys. */
const DEFAULT_REDIS_PORT = 6379;

/** A cluster node also listens on its port + 10000. */
const CLUSTER_BUS_OFFSET = 10_000;

/** Returns a free port of 127.0.0.1. Another program may take it before it is used. */
export async function freePort(options: { clusterBus?: boolean } = {}): Promise<number> {
  for (;;) {
    const port = await portFromSystem(0);
    if (port === undefined || port === DEFAULT_REDIS_PORT) continue;
    if (!options.clusterBus) return port;
    const bus = port + CLUSTER_BUS_OFFSET;
    if (bus <= 65_535 && (await portFromSystem(bus)) === bus) return port;
  }
}

async function portFromSystem(wanted: number): Promise<number | undefined> {
  const listener = createServer();
  try {
    listener.listen(wanted, "127.0.0.1");
    await once(listener, "listening");
  } catch {
    return undefined;
  }
  const { port } = listener.address() as AddressInfo;
  listener.close();
  await once(listener, "close");
  return port;
}
