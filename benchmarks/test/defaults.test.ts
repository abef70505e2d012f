import { Redlock, type RedlockOptions } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { startServers } from "@redlatch/test-servers";
import { Redlock as Fork } from "@sesamecare-oss/redlock";
import { RedlockMutex } from "redis-semaphore";
import Redlock5 from "redlock";
import { createRedlock } from "redlock-universal";
import Redlock4 from "redlock4";
import { expect, it } from "vitest";
import type { Subject } from "../src/subject.ts";
import { openRedisSemaphore } from "../src/subjects/redis-semaphore.ts";
import { createRedlatchSubjects } from "../src/subjects/redlatch.ts";
import { UNIVERSAL_POLL_MS, universalRetryOptions } from "../src/subjects/redlock-universal.ts";
import { REDLOCK_POLL_MS, redlockRetryOptions } from "../src/subjects/retries.ts";

const TERMS = { ttlMs: 60_000 };

async function lockOnce(open: Subject["open"]): Promise<void> {
  await using pool = await startServers(1);
  const locker = await open(
    pool.servers.map(({ url }) => url),
    TERMS,
  );
  try {
    const release = await locker.acquire("key");
    await release();
  } finally {
    await locker.close();
  }
}

it("Redlatch gets only a TTL if the scenario sets no time to wait", async () => {
  const received: unknown[] = [];
  class Recording extends Redlock {
    constructor(nodes: ConstructorParameters<typeof Redlock>[0], options?: RedlockOptions) {
      super(nodes, options);
      received.push(options);
    }
  }
  const load = async () => ({ Redlock: Recording as typeof Redlock, ioredisNode, nodeRedisNode });
  const [subject] = createRedlatchSubjects("Redlatch", load);
  await lockOnce(subject!.open);
  expect(received).toEqual([{ ttlMs: 60_000 }]);
});

it("redis-semaphore gets no timeout or interval if the scenario sets none", async () => {
  const received: unknown[] = [];
  class Recording extends RedlockMutex {
    constructor(...args: ConstructorParameters<typeof RedlockMutex>) {
      super(...args);
      received.push(args[2]);
    }
  }
  await lockOnce((...args) => openRedisSemaphore(Recording, ...args));
  expect(received).toEqual([{ lockTimeout: 60_000, refreshInterval: 0 }]);
});

it("libraries that count their retries get only the settings that the scenario needs", () => {
  const patient = { ...TERMS, waitMs: 2_000 };
  expect(redlockRetryOptions(TERMS)).toStrictEqual({});
  expect(redlockRetryOptions(patient)).toStrictEqual({ retryCount: 10 });
  expect(universalRetryOptions(TERMS)).toStrictEqual({});
  expect(universalRetryOptions(patient)).toStrictEqual({ retryAttempts: 10 });
});

it("retries are counted with the interval that each library really has by default", () => {
  const clients = [{ eval() {}, defineCommand() {} }] as never[];
  expect(new Redlock5(clients, {})).toMatchObject({ settings: { retryDelay: REDLOCK_POLL_MS } });
  expect(new Fork(clients)).toMatchObject({ settings: { retryDelay: REDLOCK_POLL_MS } });
  expect(new Redlock4(clients, {})).toMatchObject({ retryDelay: REDLOCK_POLL_MS });
  expect(createRedlock({ adapters: clients, key: "key" })).toMatchObject({
    config: { retryDelay: UNIVERSAL_POLL_MS },
  });
});
