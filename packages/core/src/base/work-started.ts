import { isRedlockError } from "./errors.ts";

/**
 * Sets `workStarted` if this is an error of Redlatch, and returns the error to throw. That is the same object, because
 * programs compare it with the reason of their signal. Only a frozen error is copied.
 */
export function markWorkStarted<Thrown>(error: Thrown): Thrown {
  if (!isRedlockError(error) || error.workStarted) return error;
  if (Reflect.set(error, "workStarted", true)) return error;
  // The error may come from another version, so this uses none of its methods.
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error));
  return Object.defineProperties(copy, {
    ...Object.getOwnPropertyDescriptors(error),
    stack: { value: error.stack },
    workStarted: { value: true, enumerable: true },
  });
}
