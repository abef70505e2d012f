import * as original from "original";
import * as original5 from "original5";
import * as ours from "../src/index.ts";

/** What a program imports from redis-semaphore. program.ts compares the types. */
export type Library = typeof original;

/** The methods that all kinds of locks have. */
export type AnyLock = Pick<original.Mutex, keyof original.Mutex>;

const created = new Set<{ release(): Promise<void> }>();

/** Releases all locks that were created with {@link libraries}, because they keep refreshing themselves. */
export async function releaseAll(): Promise<void> {
  await Promise.allSettled([...created].map((lock) => lock.release()));
  created.clear();
}

/** Replaces the classes by subclasses that remember their objects. */
function remember(library: Library): Library {
  const remembering = <Lock extends new (...args: never[]) => { release(): Promise<void> }>(
    Base: Lock,
  ): Lock =>
    new Proxy(Base, {
      construct(target, args, newTarget) {
        const lock = Reflect.construct(target, args, newTarget);
        created.add(lock);
        return lock;
      },
    });
  return {
    ...library,
    Mutex: remembering(library.Mutex),
    Semaphore: remembering(library.Semaphore),
    MultiSemaphore: remembering(library.MultiSemaphore),
    RedlockMutex: remembering(library.RedlockMutex),
    RedlockSemaphore: remembering(library.RedlockSemaphore),
    RedlockMultiSemaphore: remembering(library.RedlockMultiSemaphore),
  };
}

export const redisSemaphore: Library = remember(original);
export const redisSemaphore5: Library = remember(original5 as unknown as Library);
export const redlatch: Library = remember(ours as unknown as Library);

/** The original package, and this one. */
export const libraries = [
  { name: "redis-semaphore", library: redisSemaphore },
  { name: "@redlatch/redis-semaphore", library: redlatch },
] as const;
