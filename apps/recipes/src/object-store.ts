import { StaleTokenError } from "redlatch";

interface Stored<T> {
  readonly fence: number;
  readonly value: T;
}

/**
 * Changes or creates an object. `change` receives the current value, and is called again if another process wrote
 * meanwhile.
 *
 * This works with S3 and compatible stores, Azure Blob Storage, and HTTP servers with ETags (RFC 9110, section 13).
 * Google Cloud Storage uses generations instead of ETags: `x-goog-if-generation-match`. The code is tested only with an
 * HTTP server that follows the stores' documentation.
 *
 * The token is stored in the object, because a change of metadata does not change an ETag in S3. With Azure and Google,
 * you can also keep it in the metadata. A deleted object loses its fence, so write an empty value instead of
 * deleting it.
 *
 * @param token - The lease's `fencingToken`.
 * @param signal - Pass `lease.signal`, and limit the time with `maxHoldMs`.
 * @throws StaleTokenError if a later holder of the lock has written the object.
 */
export async function changeObject<T>(
  url: string,
  token: number,
  change: (value: T | undefined) => T | Promise<T>,
  signal: AbortSignal,
): Promise<void> {
  if (!token) throw new TypeError("there is no token: set the option fencing");
  for (let attempt = 1; ; attempt++) {
    const found = await fetch(url, { signal });
    const text = await found.text();
    const isNew = found.status === 404;
    if (!found.ok && !isNew) throw new Error(`GET ${url}: HTTP ${found.status}`);
    const etag = isNew ? null : found.headers.get("etag");
    // A weak ETag (W/"…", of a proxy that compresses) never matches.
    if (!isNew && !etag?.startsWith('"')) {
      throw new Error(`${url} has no strong ETag: a write could not be conditional`);
    }
    const stored = isNew ? undefined : (JSON.parse(text) as Stored<T>);
    // An object in another format has no `value`, and would be overwritten as if it were empty.
    if (!isNew && typeof stored?.fence !== "number") throw new Error(`${url} has no fence`);
    if (stored && stored.fence > token) throw new StaleTokenError(url, token, stored.fence);

    const value = await change(stored?.value);
    const written = await fetch(url, {
      method: "PUT",
      headers: etag ? { "if-match": etag } : { "if-none-match": "*" },
      body: JSON.stringify({ fence: token, value } satisfies Stored<T>),
      redirect: "manual",
      signal,
    });
    await written.body?.cancel();
    if (written.ok) return;
    // Another process wrote (412), is writing (409, S3) or deleted what was there (404, S3): look again.
    const isRace = [409, 412].includes(written.status) || (!isNew && written.status === 404);
    if (!isRace || attempt === 10) throw new Error(`PUT ${url}: HTTP ${written.status}`);
  }
}
