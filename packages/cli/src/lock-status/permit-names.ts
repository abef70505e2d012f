/** The largest number of permits that a semaphore can have. */
export const MOST_PERMITS = 1_000;

/** What the names of a semaphore's permits begin with. It names the same semaphore. */
export const permitBase = (name: string): string =>
  /^[^{]*\{[^}]+\}/.test(name) ? name : `{${name}}`;

/** Returns the name of the semaphore if a resource is a permit, such as `{api}#0`. */
export const findSemaphore = (resource: string): string | undefined =>
  /^(.*\{.+\}.*)#\d+$/s.exec(resource)?.[1];
