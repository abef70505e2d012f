import { nextTick } from "@redlatch/connection";
import type { Driver, Socket } from "./client.ts";

/**
 * The most commands in one write. The server executes them while the next ones are prepared. With larger writes the two
 * would wait for each other.
 *
 * On one server behind a round trip, shared writes cost some throughput: tasks that share a write get their replies
 * together, so they all wait for the network at the same time, and then for the CPU.
 */
const AT_ONCE = 32;

/**
 * Creates a function to call before each command. It collects the commands of one tick in a few writes, with `cork()`
 * of Node's streams. A single command is written at once, and so is the first of several, unless the last tick had
 * several too.
 *
 * Without `stream` or `cork()` every command is written by itself. That is slower, but works.
 */
export function createBatching(): (driver: Driver) => void {
  let corked: Socket | undefined;
  let count = 0;
  let isBusy = false;
  const uncork = (): void => {
    // The driver may have another socket by now, so this one was kept.
    corked?.uncork?.();
    corked = undefined;
  };
  const endTick = (): void => {
    isBusy = count > 1;
    count = 0;
    uncork();
  };
  return (driver) => {
    count++;
    if (count === 1) {
      nextTick(endTick);
      if (!isBusy) return;
    }
    if (count % AT_ONCE === 1) uncork();
    if (corked) return;
    corked = driver.stream;
    corked?.cork?.();
  };
}

/** Lets the process end while this connection is open. Only the connection of the user's client keeps it alive. */
export function unrefSocket(driver: Driver): void {
  driver.on("connect", () => {
    driver.stream?.unref?.();
    for (const sentinel of listSentinels(driver)) unrefSocket(sentinel);
  });
  // A Cluster has a connection for each of its nodes.
  driver.on("+node", unrefSocket);
}

/** The same for the connection that a Cluster opens at its first SUBSCRIBE. No event tells of that one. */
export function unrefSubscriber({ subscriber }: Driver): void {
  subscriber?.getInstance?.()?.stream?.unref?.();
}

/** Lists the connections on which a driver listens to Sentinels. It starts to open them when it has reached the master. */
const listSentinels = ({ connector }: Driver): Driver[] =>
  connector?.failoverDetector?.sentinels?.map(({ client }) => client) ?? [];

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
