import { checkClient, checkClients, checkKey, checkNumber } from "./arguments.ts";
import { Lock, type LockOptions } from "./lock.ts";
import type { LockKind } from "./locker.ts";
import type { RedisClient } from "./options.ts";
import { createSemaphore } from "./primitives/semaphore.ts";

/** A lock with up to `limit` holders at a time, on one server. */
export class Semaphore extends Lock {
  constructor(client: RedisClient, key: string, limit: number, options?: LockOptions) {
    checkClient(client);
    super(semaphoreKind(client, key, limit), options);
  }
}

/** A semaphore whose holders have several permits each. */
export class MultiSemaphore extends Lock {
  constructor(
    client: RedisClient,
    key: string,
    limit: number,
    permits: number,
    options?: LockOptions,
  ) {
    checkClient(client);
    super(multiSemaphoreKind(client, key, limit, permits), options);
  }
}

/** A {@link Semaphore} on several independent servers. */
export class RedlockSemaphore extends Lock {
  constructor(clients: RedisClient[], key: string, limit: number, options?: LockOptions) {
    checkClients(clients);
    super(semaphoreKind(clients, key, limit), options);
  }
}

/** A {@link MultiSemaphore} on several independent servers. */
export class RedlockMultiSemaphore extends Lock {
  constructor(
    clients: RedisClient[],
    key: string,
    limit: number,
    permits: number,
    options?: LockOptions,
  ) {
    checkClients(clients);
    super(multiSemaphoreKind(clients, key, limit, permits), options);
  }
}

function semaphoreKind(
  clients: RedisClient | RedisClient[],
  key: string,
  limit: number,
  nameMembers: (identifier: string) => string[] = (identifier) => [identifier],
): LockKind {
  checkKey(key);
  checkNumber("limit", limit);
  return {
    name: "semaphore",
    key: `semaphore:${key}`,
    clients,
    isShared: true,
    createPrimitive: (fullKey, identifier, settings) =>
      createSemaphore(fullKey, readKeyPrefix(clients), limit, nameMembers(identifier), settings),
  };
}

/** Not for constructors: a client behind a lazy Proxy connects when its first member is read. */
function readKeyPrefix(clients: RedisClient | RedisClient[]): string {
  const [client] = [clients].flat();
  const { keyPrefix = "" } = (client?.options ?? {}) as { keyPrefix?: string };
  return keyPrefix;
}

function multiSemaphoreKind(
  clients: RedisClient | RedisClient[],
  key: string,
  limit: number,
  permits: number,
): LockKind {
  const nameMembers = (identifier: string): string[] =>
    Array.from({ length: permits }, (_, index) => `${identifier}_${index}`);
  const kind = semaphoreKind(clients, key, limit, nameMembers);
  checkNumber("permits", permits);
  return { ...kind, name: "multi-semaphore" };
}
