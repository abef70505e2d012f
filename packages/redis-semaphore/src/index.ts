export { LostLockError, TimeoutError } from "./errors.ts";
export { Lock, type LockLostCallback, type LockOptions } from "./lock.ts";
export { Mutex, RedlockMutex } from "./mutex.ts";
export {
  defaultTimeoutOptions,
  type IdentifierOptions,
  type RedisClient,
  type TimeoutOptions,
} from "./options.ts";
export {
  MultiSemaphore,
  RedlockMultiSemaphore,
  RedlockSemaphore,
  Semaphore,
} from "./semaphore.ts";
