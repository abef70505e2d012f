import { env } from "cloudflare:workers";
import { Redis } from "@upstash/redis/cloudflare";
import { ReadWriteLock, Redlock, Semaphore, type UsingOptions, type Work } from "redlatch";
import { upstashNode } from "redlatch/upstash";

const { DATABASES, OPTIONS } = env as {
  DATABASES: { url: string; token: string }[];
  OPTIONS: object;
};

const redlock = new Redlock(
  DATABASES.map((database) => upstashNode(new Redis(database))),
  OPTIONS,
);
const semaphore = new Semaphore(redlock, "permit", 1);
const locks = {
  lock: {
    using: (options: UsingOptions, work: Work<unknown>) => redlock.using("a", options, work),
  },
  permit: semaphore,
  reader: new ReadWriteLock(redlock, "reader").read,
  writer: new ReadWriteLock(redlock, "writer").write,
};

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** Cloudflare lets six requests wait for their headers, and queues the others. workerd itself has no such limit. */
function limitConnections(): void {
  const send = fetch;
  const queue: (() => void)[] = [];
  let open = 0;
  globalThis.fetch = async (...request: Parameters<typeof fetch>) => {
    if (open < 6) open++;
    else await new Promise<void>((resolve) => queue.push(resolve));
    return send(...request).finally(() => {
      const next = queue.shift();
      if (next) next();
      else open--;
    });
  };
}

/**
 * Takes ten locks with Cloudflare's limit, in a row or 5 ms apart. Resolves with the milliseconds that each took, or its
 * error.
 */
async function lockTenTimes(
  options: { waitUntil: UsingOptions["waitUntil"] },
  workMs: number,
  overlaps: boolean,
): Promise<unknown[]> {
  limitConnections();
  const outcomes: Promise<unknown>[] = [];
  for (let order = 0; order < 10; order++) {
    const startMs = Date.now();
    const call = redlock.using(`order:${order}`, { ...options, waitMs: 0 }, () => pause(workMs));
    outcomes.push(call.then(() => Date.now() - startMs - workMs, String));
    await (overlaps ? pause(5) : outcomes.at(-1));
  }
  return Promise.all(outcomes);
}

/** Works for `workMs` under the lock that the path names. With `endMs` the request ends then, whatever it awaits. */
export default {
  async fetch(request, _, ctx): Promise<Response> {
    const { pathname, searchParams } = new URL(request.url);
    const workMs = Number(searchParams.get("workMs"));
    const endMs = searchParams.get("endMs");
    const waitUntil = endMs ? undefined : (work: Promise<unknown>) => ctx.waitUntil(work);
    if (pathname === "/in-a-row" || pathname === "/overlapping")
      return Response.json(await lockTenTimes({ waitUntil }, workMs, pathname === "/overlapping"));
    const lock = locks[pathname.slice(1) as "lock"];
    const call = lock.using({ waitUntil }, async (lease) => {
      lease.signal.throwIfAborted();
      await pause(workMs);
    });
    const outcome = call.then(() => "done", String);
    return Response.json(await (endMs ? pause(Number(endMs)).then(() => "ended") : outcome));
  },
} satisfies ExportedHandler;
