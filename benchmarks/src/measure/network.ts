import { startServers, tcpProxy } from "@redlatch/test-servers";
import { connectIoredis } from "../subjects/connections.ts";
import { median } from "./statistics.ts";

const PINGS = 31;

/** Servers, as the clients reach them. */
export interface Network extends AsyncDisposable {
  readonly urls: readonly string[];
  /** The measured duration of a PING, as the median. Timers make it a little longer than the requested delay. */
  readonly pingMs: number;
}

/** Starts servers. With a delay they stand behind proxies in this process, so clients have to run in other processes. */
export async function startNetwork(servers: number, delayMs: number): Promise<Network> {
  const pool = await startServers(servers);
  const proxies = delayMs === 0 ? [] : await Promise.all(pool.servers.map(tcpProxy));
  for (const proxy of proxies) proxy.delay(delayMs);
  const urls = (delayMs === 0 ? pool.servers : proxies).map(({ url }) => url);
  return {
    urls,
    pingMs: await measurePing(urls),
    async [Symbol.asyncDispose]() {
      await Promise.all(proxies.map((proxy) => proxy.stop()));
      await pool.stop();
    },
  };
}

async function measurePing(urls: readonly string[]): Promise<number> {
  const { clients, close } = await connectIoredis(urls.slice(0, 1));
  const timesMs: number[] = [];
  while (timesMs.length < PINGS) {
    const startMs = performance.now();
    await clients[0]?.ping();
    timesMs.push(performance.now() - startMs);
  }
  close();
  return median(timesMs);
}
