import type { UsingOptions } from "@redlatch/core";
import { runWithLease } from "./current-lease.ts";
import { injectRedlock, readRedlock } from "./inject-redlock.ts";
import { wrapMethod } from "./wrap-method.ts";

/**
 * Runs an async method of a provider or controller under a lock, as `Redlock.using` does. In the method,
 * `currentLease()` returns the lease. The decorator can stand above or below Nest's decorators. The lock is not
 * reentrant, and a second call waits and then runs the method again.
 *
 * @param resource - The lock's name or names, or a function that computes them from the method's arguments.
 * @param options - The options of `using`.
 * @throws everything that `using` throws, from the method. After a lost lock, that is a LeaseLostError whose `value` is
 *   what the method returned.
 * @throws TypeError from the method if it returns an Observable, which would run after the release.
 * @throws TypeError from the method if Nest has not created its object.
 * @example
 * ```ts
 * import { Locked } from "@redlatch/nestjs";
 *
 * export class InvoiceService {
 *   @Locked((id) => `invoice:${id}`, { waitMs: 2_000 })
 *   async render(id: string): Promise<void> {
 *     console.log(`No other process renders invoice ${id} now.`);
 *   }
 * }
 * ```
 */
export function Locked<Method extends (...args: never[]) => Promise<unknown>>(
  resource:
    | string
    | readonly string[]
    | ((...args: Parameters<Method>) => string | readonly string[]),
  options: UsingOptions = {},
): {
  // Inside a user's own decorator, TypeScript only knows that the method is async. This accepts any such method.
  (
    prototype: object,
    key: string | symbol,
    descriptor: PropertyDescriptor & { value?: Method },
  ): void;
  // With a second signature, TypeScript also accepts the decorator as a `MethodDecorator`, as in `applyDecorators`.
  (prototype: object, key: string | symbol, descriptor: TypedPropertyDescriptor<Method>): void;
} {
  return (prototype, key, descriptor) => {
    wrapMethod(prototype, key, descriptor, async (object, args, callMethod) => {
      const redlock = readRedlock(object, prototype, key);
      const names =
        typeof resource === "function" ? resource(...(args as Parameters<Method>)) : resource;
      return redlock.using(names, options, (lease) => runWithLease(lease, callMethod));
    });
    injectRedlock(prototype);
  };
}
