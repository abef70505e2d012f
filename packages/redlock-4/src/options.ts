/** Options of a call, and of the constructor, where they are the defaults. */
export interface LockOptions {
  /**
   * The largest difference in speed between the clocks of a server and of this process, as a fraction.
   *
   * @defaultValue 0.01
   */
  driftFactor?: number | undefined;
  /**
   * How many attempts follow the first one. -1: as many as it takes.
   *
   * @defaultValue 10
   */
  retryCount?: number | undefined;
  /**
   * The time between two attempts, in milliseconds.
   *
   * @defaultValue 200
   */
  retryDelay?: number | undefined;
  /**
   * How much shorter or longer that time may be, in milliseconds.
   *
   * @defaultValue 100
   */
  retryJitter?: number | undefined;
}

/** All options of a call. */
export type Settings = { [Name in keyof LockOptions]-?: number };

export const DEFAULTS: Settings = {
  driftFactor: 0.01,
  retryCount: 10,
  retryDelay: 200,
  retryJitter: 100,
};

/** In a call, `redlock` 4 takes NaN for a missing option. */
export const withoutNaN = (options: LockOptions | undefined): LockOptions | undefined =>
  options &&
  Object.fromEntries(Object.entries(options).filter(([, value]) => !Number.isNaN(value)));
