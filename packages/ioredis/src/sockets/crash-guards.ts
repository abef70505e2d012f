import type { Driver } from "../client.ts";
import { listSentinels } from "./sentinels.ts";

const ignore = (): void => {};

/**
 * Keeps the loss of a Sentinel from ending the process. When ioredis 5 reconnects to one, it subscribes again without a
 * `catch`. That command is rejected if it times out, if the Sentinel refuses it or stays away, or if the driver closes.
 */
export function guardSentinelSubscriptions(driver: Driver): void {
  driver.on("connect", () => {
    for (const sentinel of listSentinels(driver)) {
      // `sentinelCommandTimeout` should limit only the request for the master's address.
      Reflect.set(sentinel.options, "commandTimeout", undefined);
      const subscribe = sentinel.subscribe.bind(sentinel);
      sentinel.subscribe = (...args) => subscribe(...args).catch(ignore);
    }
  });
}

/**
 * Call it at a driver's error, to keep a second error of its socket from ending the process: ioredis listens only for the
 * first. A socket that is closed during the TLS handshake can have two, a bad certificate and then the server's alert.
 */
export function ignoreLaterErrors({ stream }: Driver): void {
  stream?.off?.("error", ignore);
  stream?.on?.("error", ignore);
}

/** The same for the connections that a driver opens by itself: to the nodes of a Cluster, and to Sentinels. */
export function guardInnerConnections(driver: Driver): void {
  if (driver.isCluster) driver.on("+node", guardWithDuplicates);
  if (!driver.options.sentinels) return;
  driver.on("connect", () => {
    for (const sentinel of listSentinels(driver)) guard(sentinel);
  });
}

const guard = (inner: Driver): unknown => inner.on("error", () => ignoreLaterErrors(inner));

/** A Cluster asks for its slots over duplicates of its connections, and no event tells of those. */
function guardWithDuplicates(node: Driver): void {
  const duplicate: (options: object) => Driver = node.duplicate.bind(node);
  guard(node);
  Reflect.set(node, "duplicate", (options: object): Driver => {
    const copy = duplicate(options);
    guard(copy);
    return copy;
  });
}
