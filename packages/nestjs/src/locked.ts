import type { UsingOptions } from "@redlatch/core";
import { checkRuntime } from "@redlatch/core/internal";
import { runWithLease } from "./current-lease.ts";
import { injectRedlock, readRedlock } from "./inject-redlock.ts";
import { wrapMethod } from "./wrap-method.ts";

/**
 * Runs an async method of a provider or controller under a lock, as `Redlock.using` does. In the method,
 * `currentLease()` returns the lease. The decorator can stand above or below Nest's decorators. The lock is not
 * reentrant, and a second call waits and then runs the method again.
 *
 * Put it above a transaction decorator, or the lock is released before the commit. Your own decorator can return
 * `Locked(…)`, or pass it to `applyDecorators` after a transaction decorator. TypeScript cannot see the method there,
 * so annotate the arguments of `resource`, as in `(id: string) => …`, and check yourself that they match the method's.
 * If your decorator calls this one with a descriptor, give that parameter the type `PropertyDescriptor`.
 *
 * Await an Observable inside the method, with `lastValueFrom`. You may return a Subject, or the result of a
 * `ClientProxy`'s `emit()`, which does not wait for a subscriber. An interceptor that calls `using` must also subscribe
 * inside its callback, as in the second example. Its route has no `currentLease()`, so it keeps running after a lost
 * lock, and then responds with 500.
 *
 * @param resource - The lock's name or names, or a function that computes them from the method's arguments.
 * @param options - The options of `using`.
 * @throws everything that `using` throws, from the method. After a lost lock, that is a LeaseLostError whose `value` is
 *   what the method returned.
 * @throws TypeError from the method if it returns an Observable, which would run after the release.
 * @throws TypeError from the method if Nest has not created its object, as after `new` in a `useFactory` or a test.
 *   Also if the constructor calls the method, or has a `forwardRef` parameter and creates a callback that calls it.
 * @example
 * ```ts
 * import { Locked } from "@redlatch/nestjs";
 *
 * export class InvoiceService {
 *   @Locked((id) => `invoice:${id}`)
 *   async render(id: string): Promise<void> {
 *     console.log(`No other process renders invoice ${id} now.`);
 *   }
 * }
 * ```
 * @example
 * ```ts
 * // lock.interceptor.ts
 * import {
 *   type CallHandler,
 *   type ExecutionContext,
 *   Injectable,
 *   type NestInterceptor,
 * } from "@nestjs/common";
 * import { Redlock } from "@redlatch/core";
 * import { from, lastValueFrom, type Observable } from "rxjs";
 *
 * // With @UseInterceptors(LockInterceptor), the requests of a route take turns.
 * @Injectable()
 * export class LockInterceptor implements NestInterceptor {
 *   constructor(private readonly redlock: Redlock) {}
 *
 *   intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
 *     const name = `route:${context.getClass().name}.${context.getHandler().name}`;
 *     return from(this.redlock.using(name, () => lastValueFrom(next.handle())));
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
  checkRuntime();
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
