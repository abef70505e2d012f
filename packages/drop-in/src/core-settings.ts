import { resolveOptions, type Settings } from "@redlatch/core/internal";

/** Settings that suit programs written for the replaced packages. */
export const CORE_SETTINGS: Settings = resolveOptions({
  keyPrefix: "",
  // Those packages have no timeout. Wait as long as the lock would be valid.
  nodeTimeoutMs: Infinity,
  autoExtend: false,
  maxHoldMs: Infinity,
  // The value of a lock's keys is known to programs, and another process may have taken them over.
  keepLostKeys: true,
});

let latest = CORE_SETTINGS;

/**
 * The settings of one lock. Most programs use the same ones again and again, so the latest are kept.
 *
 * @throws RangeError or TypeError for a value that the core refuses.
 */
export function toCoreSettings(ttlMs: number, driftFactor: number, autoExtend = false): Settings {
  const isSame =
    ttlMs === latest.ttlMs &&
    driftFactor === latest.driftFactor &&
    autoExtend === latest.autoExtend;
  if (!isSame) latest = resolveOptions({ ttlMs, driftFactor, autoExtend }, CORE_SETTINGS);
  return latest;
}
