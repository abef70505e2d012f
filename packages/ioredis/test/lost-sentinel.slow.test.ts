import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { startSentinel, tcpProxy } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { asDriver, type Driver } from "../src/client.ts";
import { closing, drivers, getLockDriver } from "./drivers.ts";
import { iovalkey } from "./iovalkey.ts";

const TIMEOUT_MS = 1_000;

const nextEvent = (driver: Driver, event: string) =>
  new Promise((resolve) => driver.on(event, resolve));

describe.each([...drivers, { driver: "iovalkey", ...iovalkey }])("$driver", ({ driver, Redis }) => {
  /** `listener` is the connection on which the driver for locks hears of failovers. */
  async function listenToSentinel() {
    const { sentinel, stop } = await startSentinel();
    onTestFinished(stop);
    const proxy = await tcpProxy(sentinel);
    onTestFinished(() => proxy.stop());
    const onUnhandled = vi.fn();
    process.on("unhandledRejection", onUnhandled);
    onTestFinished(() => void process.off("unhandledRejection", onUnhandled));
    const client = new Redis({
      name: "main",
      sentinels: [{ host: proxy.host, port: proxy.port }],
      // A login that times out makes iovalkey drop the subscription.
      sentinelUsername: "default",
      sentinelPassword: "any",
      sentinelCommandTimeout: TIMEOUT_MS,
      sentinelReconnectStrategy: () => 20,
    });
    const own = asDriver(await getLockDriver(closing(client)));
    const listener = own.connector!.failoverDetector!.sentinels![0]!.client;
    // Its answer follows that of the subscription.
    await listener.call("ping");
    return { sentinel, proxy, client, listener, onUnhandled };
  }

  it(`with ${driver}, a Sentinel that hangs causes no error, and is heard again later`, async () => {
    const { sentinel, proxy, listener, onUnhandled } = await listenToSentinel();
    proxy.cut();
    proxy.halfOpen();
    await nextEvent(listener, "connect");
    // Long enough for two timeouts in a row.
    await sleep(2.5 * TIMEOUT_MS);
    await proxy.heal();
    await expect.poll(() => sentinel.command("CLIENT", "LIST")).toContain(" sub=1 ");
    expect(onUnhandled).not.toHaveBeenCalled();
  });

  it(`with ${driver}, a client can be closed while a Sentinel does not confirm a subscription`, async () => {
    const { proxy, client, listener, onUnhandled } = await listenToSentinel();
    proxy.cut();
    await nextEvent(listener, "ready");
    proxy.halfOpen();
    client.disconnect();
    await nextEvent(listener, "end");
    await nextTurn();
    expect(onUnhandled).not.toHaveBeenCalled();
  });
});
