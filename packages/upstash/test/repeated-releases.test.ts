import { Redlock } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { connect, requests, settle } from "./fake-fetch.ts";

/** Releases a lock, and counts the requests in the next 20 s, each of which fails like `answer`. */
async function countReleases(answer: (request: (typeof requests)[number]) => Promise<void>) {
  const redlock = new Redlock([connect().node], { ttlMs: 120_000, onNodeListMismatch: "ignore" });
  const acquired = redlock.acquire("a");
  await settle();
  await requests.shift()!.respond({ result: 1 });
  (await acquired).release();
  let count = 0;
  for (let step = 0; step < 200; step++) {
    await vi.advanceTimersByTimeAsync(100);
    for (const request of requests.splice(0)) {
      count++;
      await answer(request);
    }
  }
  await redlock.close();
  return count;
}

it.each([
  [503, "unavailable"],
  [429, "too many requests"],
  [400, "ERR max requests limit exceeded"],
  [200, "Your database has been temporarily rate-limited"],
])(
  "the pauses between releases double if each costs a request that is answered with %i %s",
  async (status, error) => {
    expect(await countReleases((request) => request.respond({ error }, { status }))).toBe(5);
  },
);

it("releases are repeated more often while no connection can be opened", async () => {
  const error = new TypeError("fetch failed", { cause: new Error("connect ECONNREFUSED") });
  expect(await countReleases((request) => request.fail(error))).toBeGreaterThan(10);
});
