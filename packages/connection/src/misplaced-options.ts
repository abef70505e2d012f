import { warnOnce } from "./runtime/warn.ts";

/** The options of a Redlock that decide what its locks protect. */
const REDLOCK_OPTIONS = [
  "keyPrefix",
  "restartGuard",
  "onNodeListMismatch",
  "fencing",
  "ttlMs",
  "minHoldMs",
  "maxHoldMs",
  "autoExtend",
  "onLost",
];

/**
 * Warns of options that a program has given to an adapter instead of its Redlock. It would rely on a protection that is
 * not there.
 *
 * @param clientPrefix - The `keyPrefix` of the client, if it has one. Programs pass their client's configuration on to
 * the adapter, so the same prefix in `options` is no mistake.
 */
export function warnOfRedlockOptions(options: object, clientPrefix?: unknown): void {
  for (const name of Object.keys(options)) {
    if (!REDLOCK_OPTIONS.includes(name)) continue;
    const value: unknown = Reflect.get(options, name);
    const isOfClient = name === "keyPrefix" && value === clientPrefix;
    if (value === undefined || isOfClient) continue;
    warnOnce(`adapters ignore the option ${name}: pass it to new Redlock(nodes, { ${name} })`);
  }
}
