import { Inject } from "@nestjs/common";
import { Redlock } from "@redlatch/core";

/** If no module provides a Redlock, Nest refuses to start and prints the name of this property. */
const REDLOCK: unique symbol = Symbol(
  "Redlock: add RedlockModule.forRootAsync(...) to the imports of your root module. In a test, add RedlockModule.forRoot({ nodes: [memoryNode()] }) to the testing module's imports, with memoryNode from redlatch/testing",
);

/** Has Nest give its Redlock to each object that it creates with this prototype. */
export function injectRedlock(prototype: object): void {
  Inject(Redlock)(prototype, REDLOCK);
}

/** Returns the Redlock that Nest has given to `object`, the `this` of the method `key` of `prototype`. */
export function readRedlock(object: unknown, prototype: object, key: string | symbol): Redlock {
  const redlock = (object as { [REDLOCK]?: Redlock } | undefined)?.[REDLOCK];
  if (redlock) return redlock;
  const { name } = prototype.constructor;
  throw new TypeError(
    `${name}.${String(key)} has no Redlock: list ${name} in the providers of a module or testing module instead of creating it with new. Call the method on that object, and not from its constructor. If the constructor has a forwardRef parameter, its callbacks and the class's arrow-function fields keep a temporary "this": create the callback in onModuleInit instead`,
  );
}
