import { reservePort } from "./reserve-port.ts";

/** Never used, because other people's Redis servers listen there and tests delete all keys. */
const DEFAULT_REDIS_PORT = 6379;

/** A cluster node also listens on its port + 10000. */
const CLUSTER_BUS_OFFSET = 10_000;

/**
 * Returns a port of 127.0.0.1 that refuses connections until the caller listens there. No other test gets it while this
 * process runs, so a client that reconnects after its server has stopped cannot reach the server of another test.
 */
export async function freePort(options: { clusterBus?: boolean } = {}): Promise<number> {
  for (;;) {
    const port = await reservePort(0);
    if (port === undefined || port === DEFAULT_REDIS_PORT) continue;
    if (!options.clusterBus) return port;
    const bus = port + CLUSTER_BUS_OFFSET;
    if (bus <= 65_535 && (await reservePort(bus)) === bus) return port;
  }
}
