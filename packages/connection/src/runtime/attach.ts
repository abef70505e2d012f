/** Raise it when the members that nodes use of an attached object change, as several versions may share a client. */
const VERSION = 2;

/**
 * Returns a value that exists once for each `owner` and name. It is a hidden property of the owner, because a hot reload
 * would forget a WeakMap, and with it the open connections.
 */
export function attach<Value>(owner: object, name: string, create: () => Value): Value {
  const key = Symbol.for(`redlatch.${VERSION}.${name}`);
  if (!(key in owner)) Object.defineProperty(owner, key, { value: create() });
  return Reflect.get(owner, key);
}

/** Returns a value that exists once in a process, however many copies of Redlatch it has loaded. */
export const perProcess = <Value>(name: string, create: () => Value): Value =>
  attach(globalThis, name, create);
