import type { Replication } from "./replicas/replication.ts";

/** Raise it when an attached object changes its members, as several versions of Redlatch may share a client. */
const VERSION = 2;

/**
 * Returns a value that exists once for each `owner`, name and replication. It is a hidden property of the owner, because
 * a hot reload would forget a WeakMap, and with it the open connections.
 *
 * @param replication - Nodes that differ in it do not share a connection, so that the WAIT of one does not block another.
 */
export function attach<Value>(
  owner: object,
  name: string,
  replication: Replication | undefined,
  create: () => Value,
): Value {
  const variant = replication ? `.${replication.minReplicas}.${replication.waitTimeoutMs}` : "";
  const key = Symbol.for(`redlatch.${VERSION}.${name}${variant}`);
  if (!(key in owner)) Object.defineProperty(owner, key, { value: create() });
  return Reflect.get(owner, key);
}

/** Returns a value that exists once in a process, however many copies of Redlatch it has loaded. */
export const perProcess = <Value>(name: string, create: () => Value): Value =>
  attach(globalThis, name, undefined, create);
