import type { Lease, Redlock, UsingOptions } from "redlatch";

/**
 * Returns the stream that `open` creates, and holds and extends a lock until that stream ends, fails or is cancelled by
 * its reader.
 *
 * If the lock is refused, the promise rejects before `open` is called, so you can still respond with 409. If the lock
 * is lost, the source is cancelled, and the reader gets a LeaseLostError.
 *
 * For a semaphore, replace the `redlock.using` call with `semaphore.using(options, work)`.
 *
 * @param options - `maxHoldMs` is required, because a reader that neither reads nor cancels keeps the lock for that
 *   long. With a web `Request`, also pass `signal: request.signal`. In Node's frameworks, create your own signal, as
 *   the JSDoc of the `signal` option shows.
 * @param open - To stream from a generator, return `ReadableStream.from(generator)`, and yield bytes if the stream is
 *   for a `Response`. If the reader cancels the stream, the generator keeps the lock until its next `yield`. To release
 *   it sooner, pass the `signal` option, and have the generator stop waiting when the signal that `open` receives
 *   aborts.
 */
export function streamUnderLock<Chunk>(
  redlock: Redlock,
  resource: string,
  options: UsingOptions & { maxHoldMs: number },
  open: (signal: AbortSignal) => ReadableStream<Chunk> | Promise<ReadableStream<Chunk>>,
): Promise<ReadableStream<Chunk>> {
  return new Promise((resolve, reject) => {
    let fail = reject;
    const work = async ({ signal }: Lease) => {
      const source = await open(signal);
      const { readable, writable } = new TransformStream<Chunk, Chunk>({
        start(output) {
          // Once the caller has the stream, errors arrive through it.
          fail = (error) => output.error(error);
          // Without this, an aborted pipeTo would wait for a reader that has stopped reading.
          signal.addEventListener("abort", () => fail(signal.reason));
        },
      });
      resolve(readable);
      // The stream ends only after the release, which may find that the lock was lost.
      await source.pipeTo(writable, { signal, preventClose: true });
      return writable;
    };
    const call = redlock
      .using(resource, options, work)
      .then((writable) => writable.close())
      .catch((error) => fail(error));
    // Without this, a serverless platform can cancel the call before it releases the lock.
    options.waitUntil?.(call);
  });
}
