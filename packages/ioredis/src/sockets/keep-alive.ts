import type { Driver } from "../client.ts";
import { listSentinels } from "./sentinels.ts";

/**
 * The default of ioredis 6. ioredis 5 and iovalkey have 0, which leaves the delay to the system: two hours on Linux. A
 * gateway drops an idle connection long before that, and ours can be idle while the user's is busy.
 */
const KEEP_ALIVE_MS = 30_000;

/** Returns the `keepAlive` for our connections. Keeps what the user has chosen, including `null`, which turns it off. */
export function chooseKeepAlive(client: Driver): unknown {
  if (client.isCluster) {
    // A Cluster adds no defaults to these options, so a 0 is the user's.
    const { keepAlive = KEEP_ALIVE_MS } = client.options.redisOptions ?? {};
    return keepAlive;
  }
  // Only ioredis 6 fills in `replyMapping`. In older clients, a 0 that the user has set looks like the default.
  const { keepAlive, replyMapping } = client.options;
  const isOldDefault = keepAlive === 0 && replyMapping === undefined;
  return isOldDefault ? KEEP_ALIVE_MS : keepAlive;
}

/** ioredis does not pass `keepAlive` to the connections that listen to Sentinels, which are idle until a failover. */
export function passKeepAliveToSentinels(driver: Driver): void {
  driver.on("connect", () => {
    for (const sentinel of listSentinels(driver)) passKeepAlive(sentinel, driver.options.keepAlive);
  });
}

/** Nor does ioredis 5 pass it to a Cluster's connection for subscriptions. */
export function passKeepAliveToSubscriber({ subscriber, options }: Driver): void {
  passKeepAlive(subscriber?.getInstance?.(), options.redisOptions?.keepAlive);
}

/** Replaces the default of ioredis 5, for the current socket and for later ones. */
function passKeepAlive(inner: Driver | null | undefined, keepAlive: unknown): void {
  if (inner?.options.keepAlive !== 0 || typeof keepAlive !== "number") return;
  Reflect.set(inner.options, "keepAlive", keepAlive);
  inner.stream?.setKeepAlive?.(true, keepAlive);
}
