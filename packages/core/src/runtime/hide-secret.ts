import { hideFromLogs } from "./hide-from-logs.ts";

/** Keeps a property out of `console.log`, JSON, copies and comparisons. A program can still read and set it by name. */
export function hideSecret(owner: object, name: string): void {
  if (!Object.hasOwn(owner, name)) return;
  // `console.log("%o", …)` also prints the values of properties that are not enumerable.
  hideFromLogs(owner, name);
  Reflect.defineProperty(owner, name, { enumerable: false });
}
