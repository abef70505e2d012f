import { checkClient, checkClients, checkKey } from "./arguments.ts";
import { Lock, type LockOptions } from "./lock.ts";
import type { LockKind } from "./locker.ts";
import type { RedisClient } from "./options.ts";
import { createMutex } from "./primitives/mutex.ts";

/** A lock with one holder at a time, on one server. */
export class Mutex extends Lock {
  constructor(client: RedisClient, key: string, options?: LockOptions) {
    checkClient(client);
    super(mutexKind(client, key), options);
  }
}

/** A lock with one holder at a time, on several independent servers. */
export class RedlockMutex extends Lock {
  constructor(clients: RedisClient[], key: string, options?: LockOptions) {
    checkClients(clients);
    super(mutexKind(clients, key), options);
  }
}

function mutexKind(clients: RedisClient | RedisClient[], key: string): LockKind {
  checkKey(key);
  return {
    name: "mutex",
    key: `mutex:${key}`,
    clients,
    isShared: false,
    createPrimitive: createMutex,
  };
}
