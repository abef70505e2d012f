// Stands in for node:timers/promises, which does not follow fake timers.

export const setTimeout = (delayMs: number): Promise<void> =>
  new Promise((resolve) => globalThis.setTimeout(resolve, delayMs));

export const setImmediate = (): Promise<void> =>
  new Promise((resolve) => globalThis.setImmediate(resolve));
