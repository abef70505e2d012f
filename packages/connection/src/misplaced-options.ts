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

/** Processes with different prefixes do not exclude each other. */
const PREFIX_CAUTION = ". That renames the keys, so stop the old processes first";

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
    const advice = `pass it to new Redlock(nodes, { ${name} })`;
    const caution = name === "keyPrefix" ? PREFIX_CAUTION : "";
    warnOnce(`adapters ignore the option ${name}: ${advice}${caution}`);
  }
}
