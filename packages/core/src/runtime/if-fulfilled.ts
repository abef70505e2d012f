/**
 * Calls `callback` if `promise` is fulfilled already, and does so before any later `await` of that promise continues.
 * Its reaction is then queued immediately, and otherwise only after the second one here.
 */
export function ifFulfilled(promise: Promise<unknown>, callback: () => void): void {
  let wasPending = false;
  promise.then(
    () => {
      if (!wasPending) callback();
    },
    () => {},
  );
  Promise.resolve().then(() => {
    wasPending = true;
  });
}
