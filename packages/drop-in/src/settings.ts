import type { RetrySettings } from "./retry.ts";

/** The settings that each call of either version of `redlock` needs. */
interface CallSettings extends RetrySettings {
  readonly driftFactor: number;
}

type Given<Name extends string> = Readonly<Partial<Record<Name, unknown>>> | null | undefined;

/** The settings of a Redlock. Like `redlock`, ignores values that are not numbers. */
export function resolveSettings<Name extends string>(
  defaults: Readonly<Record<Name, number>>,
  given: Given<NoInfer<Name>>,
): Record<Name, number> {
  const settings: Record<Name, number> = { ...defaults };
  for (const name of Object.keys(defaults) as Name[]) {
    const value = given?.[name];
    if (typeof value === "number") settings[name] = value;
  }
  return settings;
}

/** The settings of a call: those that it is `given`, then its Redlock's `own`, then the defaults. */
export function resolveCallSettings(
  defaults: CallSettings,
  own: Given<keyof CallSettings>,
  given?: Given<keyof CallSettings>,
): CallSettings {
  // A loop over the names would take several times as long.
  const driftFactor = chooseSetting(given?.driftFactor, own?.driftFactor, defaults.driftFactor);
  return {
    // NaN comes from an environment variable that is not set.
    driftFactor: driftFactor >= 0 ? driftFactor : defaults.driftFactor,
    retryCount: chooseSetting(given?.retryCount, own?.retryCount, defaults.retryCount),
    retryDelay: chooseSetting(given?.retryDelay, own?.retryDelay, defaults.retryDelay),
    retryJitter: chooseSetting(given?.retryJitter, own?.retryJitter, defaults.retryJitter),
  };
}

/** One setting of a call. Here `redlock` also takes numbers as strings. */
export const chooseSetting = (given: unknown, own: unknown, byDefault: number): number =>
  Number(given ?? own ?? byDefault);
