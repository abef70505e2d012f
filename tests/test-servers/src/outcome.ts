/**
 * Returns how a promise ends: its value, its error, or "pending" after `withinMs` milliseconds. The default is enough
 * on a busy machine. Some drivers take longer before they fail.
 */
export async function outcome(promise: Promise<unknown>, withinMs = 5_000): Promise<unknown> {
  let timer: NodeJS.Timeout | undefined;
  const pending = new Promise((resolve) => {
    // If this process was paused, timers run first. One more turn lets it read the data that has arrived meanwhile.
    timer = setTimeout(() => setImmediate(resolve, "pending"), withinMs);
  });
  try {
    return await Promise.race([promise, pending]);
  } catch (error) {
    return error;
  } finally {
    clearTimeout(timer);
  }
}
