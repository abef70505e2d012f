import { VERSION } from "@redlatch/core/internal";

/**
 * Returns a value that exists once for each `owner` and name. It is a hidden property of the owner, because a hot reload
 * would forget a WeakMap, and with it the open connections. Each version has its own values, because their members
 * can differ.
 */
export function attach<Value>(owner: object, name: string, create: () => Value): Value {
  const key = Symbol.for(`redlatch@${VERSION}.${name}`);
  if (!(key in owner)) Object.defineProperty(owner, key, { value: create() });
  return Reflect.get(owner, key);
}

/** Returns a value that exists once in a process, however many copies of this version it has loaded. */
export const perProcess = <Value>(name: string, create: () => Value): Value =>
  attach(globalThis, name, create);
