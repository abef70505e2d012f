import { setTimeout as sleep } from "node:timers/promises";
import { lock } from "simple-redis-mutex";
import type { Subject } from "../subject.ts";
import { connectNodeRedis } from "./connections.ts";

const LIBRARY_CLOSES_MS = 50;

export const simpleRedisMutex: Subject = {
  name: "simple-redis-mutex 3.0.0 on node-redis",
  driver: "node-redis",
  kind: "peer",
  maxNodes: 1,
  async open(urls, { ttlMs, waitMs }) {
    const { clients } = await connectNodeRedis(urls);
    const [client] = clients;
    // The first call runs alone. Several at once would open several subscribers. The library forgets all but one of
    // them, and they would reconnect for ever.
    await (await lock(client as never, "opened", { timeout: ttlMs }))();
    const waiting = waitMs === undefined ? {} : { failAfter: waitMs };
    return {
      acquire: (key) => lock(client as never, key, { timeout: ttlMs, ...waiting }),
      close: async () => {
        // Unlike destroy(), this also makes the library close its connection for subscriptions. The library does not
        // report when that is done, and does not catch the error if the server ends first.
        await client?.close().catch(() => {});
        await sleep(LIBRARY_CLOSES_MS);
      },
    };
  },
};
